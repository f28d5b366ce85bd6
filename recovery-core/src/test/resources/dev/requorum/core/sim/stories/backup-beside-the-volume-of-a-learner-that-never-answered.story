# The backup was restored, although the volume of a former voter and new learner had later writes.
seed 257139966
setup size=2 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=3 operator=1 storage=NETWORK
BACK_UP
BURN 1
TURN x 2
BREAK
TURN x 17
TURN 1 x 4
INTERRUPT 0 2 87
TURN 1 x 28
TURN x 11
TURN 1 x 4
LOSE_VOLUME 1
