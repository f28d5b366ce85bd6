# No fault but the checker's: a human started the survivor, and the directory of that try was not used.
seed 300056011
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=3 operator=2 storage=LOCAL
LOSE_VOLUME 1
BREAK 2
TURN x 25
TURN 1 x 10
INTERRUPT 0 3 90
TURN 1 x 2
SCALE 2
TURN
