seed 37
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=11 operator=9 storage=NETWORK
SPLIT 1538
HIDE 2
TURN x 7
TURN 1 x 2
TURN x 16
