# No fault but the checker's: a voter cannot live on the silent node of its new, empty volume.
seed 257140010
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=11 operator=3 storage=LOCAL
DOOM_VOLUME
INTERRUPT 0 2 8
TURN
DRAIN 1
DRAIN
WAIT 9
FORCE_DELETE_POD
UNTIL 0 8 45
