seed 415
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=5 operator=1 storage=LOCAL
BACK_UP
LOSE_VOLUME
LOSE_VOLUME 1
LOSE_VOLUME 2
TURN 1 x 29
STALE_LOOKS 0 1 1
TURN
