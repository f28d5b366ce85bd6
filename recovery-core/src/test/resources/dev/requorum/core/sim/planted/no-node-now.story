seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=3 operator=0 storage=ZONAL
DELETE_NODE 1
DELETE_NODE 2
TURN x 40
