# The members come back.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
BREAK 1
BREAK 2
# Shown: QuorumLost
MEND 1
MEND 2
# Ends: without a rebuild
