# The missing member comes back, and decides which data is right.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
BREAK 2
CORRUPT 1
# Lasts: NoMajority
MEND 2
# Ends: without a rebuild
