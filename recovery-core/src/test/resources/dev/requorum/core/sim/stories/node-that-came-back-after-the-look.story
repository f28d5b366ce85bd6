# committed to a rebuild after 12 seconds without a quorum, while demo-0 may come back
seed 67303899
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=10 storage=LOCAL
STALE_LOOKS 0 1 4    # the next 4 looks of operator A are 1 s old
DELETE_NODE          # machine 0 is switched off and its node deleted
DELETE_NODE 1        # machine 1 is switched off and its node deleted
DELETE_NODE 3        # machine 3 is switched off and its node deleted
TURN 1 x 13          # operator B takes a turn
TURN x 2             # operator A takes a turn
POWER_ON             # machine 0 is on and known to Kubernetes
TURN                 # operator A takes a turn
