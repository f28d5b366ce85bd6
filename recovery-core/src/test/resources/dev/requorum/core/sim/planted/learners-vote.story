seed 142
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=5 operator=0 storage=LOCAL
LOSE_VOLUME 1
TURN x 4
LOSE_VOLUME 2
