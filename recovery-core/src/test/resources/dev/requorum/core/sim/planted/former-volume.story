seed 573
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=7 operator=4 storage=LOCAL
BACK_UP
TURN
DRAIN 4
DRAIN 1
DRAIN 3
WAIT 5
TURN x 12
TURN 1 x 5
TURN x 3
TURN 1
TURN x 13
TURN 1 x 5
TURN x 2
WAIT 11
TURN x 2
LOSE_VOLUME
