# It shows this mistake: members are cut off while another voter may be alive.
seed 39077420
setup size=4 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=false nodes=6 operator=1 storage=LOCAL
INTERRUPT 0 4 44     # operator A will be interrupted: right before it acts the connection breaks
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN 1               # operator B takes a turn
BREAK 3              # the etcd of member 3 dies, and at each start again
TURN x 2             # operator A takes a turn
TURN 1               # operator B takes a turn
TURN x 28            # operator A takes a turn
