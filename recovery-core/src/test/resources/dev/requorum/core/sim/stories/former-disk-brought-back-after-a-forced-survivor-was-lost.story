# The operator went back to the former directory after the survivor had served in the new one.
seed 300139683
setup size=2 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=5 mended=true nodes=3 operator=0 storage=ZONAL
BACK_UP
BURN
TURN x 22
INTERRUPT 0 1 52
TURN x 14
LOSE_VOLUME
TURN x 8
LOSE_VOLUME 1
UNTIL 0 1 60
BRING_BACK
