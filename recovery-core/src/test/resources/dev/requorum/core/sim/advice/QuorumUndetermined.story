# The members do not reach each other, until the network is repaired.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
SPLIT 1
SPLIT 2
HEAL 0 9
HEAL 1 9
# Lasts: QuorumUndetermined
HEAL_ALL
# Ends: without a rebuild
