seed 6
setup size=5 strategy=FORCE_NEW_CLUSTER mode=APPROVE openEarly=true busy=5 mended=true nodes=5 operator=0 storage=LOCAL
LOSE_VOLUME 2
BREAK 4
LOSE_VOLUME
TURN 1 x 16
BREAK 1
TURN 1 x 6
TURN x 4
