# It shows this mistake: a write of the initial cluster compares only its content.
seed 116
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=40 mended=true nodes=3 operator=1 storage=ZONAL
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
UNTIL_LEARNER        # operator A takes turns until a learner is added
INTERRUPT 0 3 357    # operator A will be interrupted: right after the record is stored it is stopped while the other one takes 23 turns
TURN                 # operator A takes a turn
