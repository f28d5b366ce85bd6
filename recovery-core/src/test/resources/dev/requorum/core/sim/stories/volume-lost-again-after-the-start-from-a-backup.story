# It shows this mistake: no backup takes the place of a survivor that is lost late.
seed 2352
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=3 operator=1 storage=NETWORK
BACK_UP
LOSE_VOLUME
LOSE_VOLUME 1
LOSE_VOLUME 2
UNTIL 0 3 60
LOSE_VOLUME
TURN x 2
INTERRUPT 1 2 54
TURN
TURN 1
TURN x 10
TURN 1 x 4
LOSE_VOLUME
