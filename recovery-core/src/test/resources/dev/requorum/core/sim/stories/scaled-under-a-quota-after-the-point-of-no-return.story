# The survivor was stopped a second time, although no new pod was accepted.
seed 257146322
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=40 mended=false nodes=11 operator=5 storage=NETWORK
LOSE_VOLUME 1
LOSE_VOLUME 2
UNTIL 0 5 45
REFUSE_PODS
SCALE 2
TURN x 3
