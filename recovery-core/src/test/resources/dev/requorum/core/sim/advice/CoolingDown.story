# The operator goes on by itself. Its clock is set back, because a rebuild outlasts the coolDown of stories.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
LOSE_VOLUME 1
LOSE_VOLUME 2
UNTIL 0 8 100
TURN 0 x 25
LOSE_VOLUME 1
LOSE_VOLUME 2
WAIT 2
CLOCK 0 -60
# Shown: CoolingDown
# Ends: rebuilt, with all writes
