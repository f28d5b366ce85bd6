# cut the StatefulSet to [0, 1) although etcd or Kubernetes spoke for a majority that may be alive
seed 39077420
setup size=4 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=false nodes=6 operator=1 storage=LOCAL
INTERRUPT 0 4 44     # operator A will be interrupted: right before it acts the connection breaks
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN 1               # operator B takes a turn
BREAK 3              # the etcd of member 3 dies, and at each start again
TURN                 # operator A takes a turn
TURN 1 x 8           # operator B takes a turn
TURN x 6             # operator A takes a turn
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
TURN                 # operator A takes a turn
BRING_BACK 2         # the disk that member 2 had is found, and has a volume and a claim again
TURN                 # operator A takes a turn
SPLIT 1              # cut off from all others, but not from the API server: machine 0
FORCE_DELETE_POD     # the pod of member 0 is deleted by force
TURN                 # operator A takes a turn
