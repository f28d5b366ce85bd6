seed 3
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=false nodes=5 operator=0 storage=LOCAL
BREAK 1              # the etcd of member 1 dies, and at each start again
BREAK 2              # the etcd of member 2 dies, and at each start again
UNTIL 0 2 45         # operator A takes turns until the recovery comes to Stop, 45 at most
INTERRUPT 0 4 68     # operator A will be interrupted: right before it acts it is stopped while the other one takes 5 turns
TURN x 16            # operator A takes a turn
