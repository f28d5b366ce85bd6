seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=5 operator=3 storage=NETWORK
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
UNTIL_LEARNER        # operator A takes turns until a learner is added
INTERRUPT 0 4 468    # operator A will be interrupted: right before it acts it is stopped while the other one takes 30 turns
TURN                 # operator A takes a turn
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
WAIT 10              # 10 seconds pass, and no operator looks
