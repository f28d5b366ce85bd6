# No fault but the simulator's: a disk that is brought back a second time still has its data.
seed 257149734
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=11 operator=8 storage=NETWORK
BACK_UP
KEEP_VOLUME
LOSE_VOLUME
KEEP_VOLUME 1
LOSE_VOLUME 1
KEEP_VOLUME 2
LOSE_VOLUME 2
BRING_BACK
LOSE_VOLUME
TURN
