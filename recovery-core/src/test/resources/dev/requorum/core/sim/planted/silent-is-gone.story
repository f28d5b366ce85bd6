seed 22
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=5 mended=true nodes=7 operator=0 storage=LOCAL
PARTITION 25
DELETE_POD
DELETE_POD 4
FORCE_DELETE_POD 3
TURN 1 x 17
TURN x 8
