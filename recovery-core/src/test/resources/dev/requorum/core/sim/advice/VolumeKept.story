# A member leaves after a rebuild, and is wanted again. The owner acknowledges the loss.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
BREAK 1
BREAK 2
UNTIL 0 8 100
TURN 0 x 40
RESIZE 2
TURN 0 x 10
RESIZE 3
# Lasts: VolumeKept
ACKNOWLEDGE
# Ends: rebuilt, with all writes
