# The only voter on record waited for a leader, and was not made the survivor.
seed 300098640
setup size=2 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=3 operator=2 storage=NETWORK
BACK_UP
TURN 1 x 10
LOSE_VOLUME 1
SECURE
TURN x 10
HANG
KEEP_VOLUME
LOSE_VOLUME
TURN
