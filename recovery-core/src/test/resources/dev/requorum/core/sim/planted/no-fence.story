seed 1058
setup size=2 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=2 operator=0 storage=ZONAL
KILL_RESTORES 2
BREAK 1
UNTIL 0 1 45
PARTITION 2
TURN 1 x 4
TURN
FORCE_DELETE_POD 1
TURN x 30
