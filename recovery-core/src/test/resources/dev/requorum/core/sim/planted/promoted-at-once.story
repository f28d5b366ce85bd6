seed 79
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=5 operator=3 storage=NETWORK
SLOW 4
LOSE_VOLUME 4
TURN 1
TURN x 7
