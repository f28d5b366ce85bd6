seed 572
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=5 operator=2 storage=NETWORK
DRAIN 2
DRAIN 1
WAIT 4
ISOLATE 6
WAIT 10
FORCE_DELETE_POD 2
FORCE_DELETE_POD 1
TURN x 24
