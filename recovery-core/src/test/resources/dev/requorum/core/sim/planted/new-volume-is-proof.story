seed 188
setup size=2 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=40 mended=true nodes=4 operator=0 storage=LOCAL
PARTITION 2
TURN 1 x 4
TURN x 3
LOSE_VOLUME 1
TURN x 13
