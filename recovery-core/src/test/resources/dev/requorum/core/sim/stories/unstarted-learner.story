# It shows this mistake: a learner that never started is removed with its claim.
seed 39077731
setup size=2 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=40 mended=true nodes=3 operator=0 storage=LOCAL
WIPE 1               # machine 1 is off, and its disks are replaced by empty ones
POWER_ON 1           # machine 1 is on and known to Kubernetes
TURN 1 x 5           # operator B takes a turn
UNTIL 0 8 45         # operator A takes turns until the recovery comes to scaling out, 45 at most
PARTITION 2          # cut off from all others: machine 1
TURN 1 x 2           # operator B takes a turn
TURN x 5             # operator A takes a turn
INTERRUPT 0 4 79     # operator A will be interrupted: right after it acts it is stopped while the other one takes 5 turns
BURN 1               # machine 1 burns: its node is deleted, and another one comes
TURN                 # operator A takes a turn
