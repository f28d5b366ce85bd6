# asked another cluster to promote learner 100
seed 14002284
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=7 operator=5 storage=NETWORK
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN 1 x 3           # operator B takes a turn
TURN x 2             # operator A takes a turn
FOREIGN              # member 0 is started on another cluster's data
INTERRUPT 0 4 180    # operator A will be interrupted: right before it acts it is stopped while the other one takes 12 turns
TURN                 # operator A takes a turn
