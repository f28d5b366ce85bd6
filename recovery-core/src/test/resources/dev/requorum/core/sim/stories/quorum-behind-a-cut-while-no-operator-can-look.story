# committed to a rebuild after 18 seconds without a quorum, while demo-1 may come back
seed 240431
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=3 operator=1 storage=ZONAL
BREAK 1              # the etcd of member 1 dies, and at each start again
BREAK 2              # the etcd of member 2 dies, and at each start again
TURN x 4             # operator A takes a turn
PARTITION 6          # cut off from all others: machine 1, machine 2
MEND 1               # member 1 can start again
MEND 2               # member 2 can start again
TURN x 3             # operator A takes a turn
BURN 1               # machine 1 burns: its node is deleted, and another one comes
BURN 2               # machine 2 burns: its node is deleted, and another one comes
TURN x 19            # operator A takes a turn
