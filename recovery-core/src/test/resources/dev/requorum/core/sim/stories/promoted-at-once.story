# It shows this mistake: a learner is promoted before it has caught up.
seed 7
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=5 operator=4 storage=NETWORK
TURN 1               # operator B takes a turn
SLOW 1               # machine 1 is slow
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN x 4             # operator A takes a turn
