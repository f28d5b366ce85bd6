# It shows this mistake: a survivor is stopped although its claim goes with its pod.
seed 1
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=9 storage=LOCAL
LOSE_VOLUME 1
LOSE_VOLUME 2
UNTIL 0 1 60
DOOM_VOLUME
TURN x 20
