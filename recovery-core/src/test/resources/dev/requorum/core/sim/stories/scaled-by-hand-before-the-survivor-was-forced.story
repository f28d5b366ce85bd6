# Somebody scaled the StatefulSet right before the survivor was started with --force-new-cluster. It was run without the flag, and
# waited for the others for ever.
seed 500000813
setup size=4 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=40 mended=false nodes=4 operator=1 storage=LOCAL
INTERRUPT 0 4 35
LOSE_VOLUME 1
LOSE_VOLUME
TURN x 5
TURN 1 x 17
TURN
INTERRUPT 0 1 5
TURN x 4
SCALE 2
