# The check measured the minute again when a second operator, whose clock is behind, repeated the order.
seed 810001301
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=9 storage=ZONAL
READ_DISKS           # the operator reads disks, and compares hashes
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN                 # operator A takes a turn
LIMIT_RESTORES 2     # a quota refuses restore pods with the parts 2 (1 top-up, 2 draining, 4 sessions)
INTERRUPT 0 4 68     # operator A will be interrupted: right before it acts it is stopped while the other one takes 5 turns
TURN 1 x 4           # operator B takes a turn
CLOCK 1 -36          # the clock of operator B jumps by -36 seconds
TURN 1 x 3           # operator B takes a turn
TURN x 3             # operator A takes a turn
TURN 1 x 15          # operator B takes a turn
TURN x 12            # operator A takes a turn
