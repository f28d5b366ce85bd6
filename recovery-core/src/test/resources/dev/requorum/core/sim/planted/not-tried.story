seed 27
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=100 mended=false nodes=3 operator=0 storage=LOCAL
REFUSE_PODS
LOSE_VOLUME
LOSE_VOLUME 2
TURN x 16
