# The operator goes on by itself.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
OTHER_REBUILDS 5
LOSE_VOLUME 1
LOSE_VOLUME 2
# Shown: WaitingForOtherRebuilds
# Ends: rebuilt, with all writes
