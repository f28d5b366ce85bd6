# It shows this mistake: a member is removed although the port finds its volume.
seed 888
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=9 storage=LOCAL
TURN x 3             # operator A takes a turn
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
UNTIL_LEARNER        # operator A takes turns until a learner is added
TURN x 5             # operator A takes a turn
STALE_LOOKS 1 2 1    # the next 1 looks of operator B are 2 s old
TURN 1               # operator B takes a turn
