# Another member has its volume, and the operator starts again with that by itself.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
BREAK 1
LOSE_VOLUME 2
UNTIL 0 1 100
LOSE_VOLUME 0
# Shown: SurvivorLost
# Ends: rebuilt, with all writes
