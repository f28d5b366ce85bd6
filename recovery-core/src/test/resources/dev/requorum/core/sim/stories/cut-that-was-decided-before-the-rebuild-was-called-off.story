# One operator commits and hangs before it cuts the StatefulSet; the other one calls the rebuild off; the first one wakes.
seed 184091842
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=11 operator=10 storage=LOCAL
POWER_OFF 4
LOSE_VOLUME 3
BURN 2
TURN 1 x 3
INTERRUPT 0 4 62
OUT_OF_SERVICE 1
TURN 1 x 14
STALE_LOOKS 1 1 2
TURN x 6
DELETE_NODE 4
TURN x 2
