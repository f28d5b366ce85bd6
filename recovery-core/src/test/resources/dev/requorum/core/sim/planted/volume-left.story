seed 69
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=40 mended=false nodes=3 operator=2 storage=ZONAL
BACK_UP
TURN 1
LOSE_VOLUME
TURN
KEEP_VOLUME 1
LOSE_VOLUME 1
LOSE_VOLUME 2
