# It shows this mistake: learners are counted as voters.
seed 82
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=40 mended=true nodes=5 operator=3 storage=LOCAL
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
TURN x 2             # operator A takes a turn
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
