# It shows this mistake: what Kubernetes does not tell is taken for down.
seed 22
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=5 mended=true nodes=7 operator=0 storage=NETWORK
SPLIT 27             # cut off from all others, but not from the API server: machine 0, machine 1, machine 3, machine 4
HIDE 3               # Kubernetes does not tell of its NODES
DELETE_NODE          # machine 0 is switched off and its node deleted
INTERRUPT 1 5 22     # operator B will be interrupted: right before it announces it is stopped for 2 seconds
TURN 1 x 2           # operator B takes a turn
PARTITION 8          # cut off from all others: machine 3
TURN 1               # operator B takes a turn
TURN x 2             # operator A takes a turn
UNTIL 0 2 30         # operator A takes turns until the recovery comes to Stop, 30 at most
