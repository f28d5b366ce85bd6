# life 0 elected demo-0 although life 1 (rebuilt from demo-2) had begun
seed 2030840
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=5 operator=2 storage=NETWORK
BACK_UP              # a backup is taken, if there is a quorum
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
HIDE 2               # Kubernetes does not tell of its VOLUMES
TURN                 # operator A takes a turn
SHOW                 # Kubernetes tells of everything
TURN x 32            # operator A takes a turn
PARTITION 8          # cut off from all others: machine 3
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 4             # operator A takes a turn
BRING_BACK           # the disk that member 0 had is found, and has a volume and a claim again
BRING_BACK 1         # the disk that member 1 had is found, and has a volume and a claim again
INTERRUPT 0 1 71     # operator A will be interrupted: right after Kubernetes is looked at it is stopped for 5 seconds
TURN                 # operator A takes a turn
