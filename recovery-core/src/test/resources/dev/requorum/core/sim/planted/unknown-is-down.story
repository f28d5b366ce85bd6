seed 349
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=11 operator=4 storage=NETWORK
HIDE 3               # Kubernetes does not tell of its NODES
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN                 # operator A takes a turn
WIPE 1               # machine 1 is off, and its disks are replaced by empty ones
TURN 1 x 22          # operator B takes a turn
TURN x 3             # operator A takes a turn
TURN 1               # operator B takes a turn
