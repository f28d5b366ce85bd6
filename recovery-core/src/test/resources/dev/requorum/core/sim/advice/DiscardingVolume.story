# A pod that does not end holds the claim, until its node is repaired.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
STUCK 2
RESIZE 2
TURN 0 x 2
HANG 2
TURN 0 x 5
RESIZE 3
# Lasts: DiscardingVolume
FREE 2
# Ends: without a rebuild
