# committed to a rebuild after 0 seconds without a quorum
seed 257139966
setup size=2 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=3 operator=1 storage=NETWORK
BREAK                # the etcd of member 0 dies, and at each start again
TURN x 16            # operator A takes a turn
TURN 1 x 4           # operator B takes a turn
TURN 1 x 6           # operator B takes a turn
TURN x 5             # operator A takes a turn
INTERRUPT 0 3 86     # operator A will be interrupted: right before the record is stored it is stopped for 6 seconds
MEND                 # member 0 can start again
TURN                 # operator A takes a turn
