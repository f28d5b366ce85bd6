# It shows this mistake: an act that was decided before a rebuild was called off is not refused.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=9 storage=LOCAL
BREAK 1              # the etcd of member 1 dies, and at each start again
BREAK 2              # the etcd of member 2 dies, and at each start again
UNTIL 0 1 60         # operator A takes turns until the recovery comes to Fence, 60 at most
INTERRUPT 0 4 52     # operator A will be interrupted: right before it acts it is stopped while the other one takes 4 turns
INTERRUPT 1 0 198    # operator B will be interrupted: right before the record is loaded it is stopped for 13 seconds
MEND 2               # member 2 can start again
TURN                 # operator A takes a turn
