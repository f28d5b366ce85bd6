# The claims were marked and the survivor was to be started with --force-new-cluster, upon the same look. Its claim was deleted
# in between, so that an empty cluster began.
seed 50000521
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=100 mended=false nodes=5 operator=3 storage=NETWORK
BREAK 1
BREAK 2
TURN
UNTIL 0 6 45
LOSE_VOLUME
