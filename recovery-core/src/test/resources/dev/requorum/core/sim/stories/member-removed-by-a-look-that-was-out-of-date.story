# The product: a look at Kubernetes from before the member was added showed no claim of it, so it was removed again though it was
# healthy. The port looks at the volume once more by now.
seed 1020004950
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=11 operator=9 storage=LOCAL
TURN 1 x 2
FORCE_DELETE_POD 2
DELETE_POD
DOOM_VOLUME
TURN x 9
STALE_LOOKS 0 2 1
TURN
