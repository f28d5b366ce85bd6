# The operator went back to the former directory after the survivor had served in the new one.
seed 300093736
setup size=2 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=40 mended=false nodes=11 operator=10 storage=NETWORK
INTERRUPT 0 5 84
LOSE_VOLUME
TURN x 29
BACK_UP
TURN 1 x 2
LOSE_VOLUME 1
TURN
BRING_BACK 1
