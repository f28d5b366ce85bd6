# It shows this mistake: a rebuild that loses writes keeps the leases of sessions.
seed 2
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=5 mended=true nodes=3 operator=2 storage=NETWORK
BACK_UP              # a backup is taken, if there is a quorum
TURN x 4             # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN                 # operator A takes a turn
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
