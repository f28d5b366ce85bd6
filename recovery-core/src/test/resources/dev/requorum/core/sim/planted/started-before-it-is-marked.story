seed 2
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=5 mended=true nodes=3 operator=2 storage=NETWORK
WIPE
LOSE_VOLUME 1
LOSE_VOLUME
