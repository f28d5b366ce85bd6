# cut the StatefulSet to [2, 2) although etcd or Kubernetes spoke for a majority that may be alive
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
TURN x 4             # operator A takes a turn
BRING_BACK 2         # the disk that member 2 had is found, and has a volume and a claim again
TURN x 2             # operator A takes a turn
HIDE 3               # Kubernetes does not tell of its NODES
TURN x 6             # operator A takes a turn
