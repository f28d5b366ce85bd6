# No fault but the checker's: without the pods, the operator had no address at which to see the quorum.
seed 300083513
setup size=1 strategy=FORCE_NEW_CLUSTER mode=APPROVE openEarly=false busy=100 mended=false nodes=3 operator=0 storage=NETWORK
BACK_UP
LOSE_VOLUME
TURN x 4
HIDE 1
BRING_BACK
TURN
DOOM_VOLUME
TURN
FORCE_DELETE_POD
