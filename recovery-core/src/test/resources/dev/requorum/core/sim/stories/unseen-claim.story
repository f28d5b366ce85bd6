# It shows this mistake: a learner is promoted before its claim was seen.
seed 39079650
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=11 operator=3 storage=NETWORK
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
TURN                 # operator A takes a turn
LOSE_VOLUME 4        # pod and claim of member 4 are deleted by force
TURN x 10            # operator A takes a turn
TURN 1               # operator B takes a turn
TURN x 2             # operator A takes a turn
HIDE 2               # Kubernetes does not tell of its VOLUMES
TURN 1               # operator B takes a turn
TURN x 2             # operator A takes a turn
LOSE_VOLUME 4        # pod and claim of member 4 are deleted by force
TURN                 # operator A takes a turn
