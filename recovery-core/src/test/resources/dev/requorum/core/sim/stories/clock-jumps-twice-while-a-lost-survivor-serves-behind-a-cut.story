# The wait for a silent node ended early, and a backup was restored while the rebuilt member still served.
seed 14
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=5 mended=true nodes=11 operator=1 storage=NETWORK
HIDE_FORMER_VOLUMES  # the volume of a deleted claim cannot be found, as if it had been made by hand
BACK_UP              # a backup is taken, if there is a quorum
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
HIDE 2               # Kubernetes does not tell of its VOLUMES
TURN                 # operator A takes a turn
SHOW                 # Kubernetes tells of everything
TURN x 32            # operator A takes a turn
PARTITION 8          # cut off from all others: machine 3
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 3             # operator A takes a turn
CLOCK 0 3            # the clock of operator A jumps by 3 seconds
TURN x 2             # operator A takes a turn
INTERRUPT 0 4 340    # operator A will be interrupted: right before it acts it is stopped while the other one takes 22 turns
CLOCK 0 60           # the clock of operator A jumps by 60 seconds
TURN x 4             # operator A takes a turn
