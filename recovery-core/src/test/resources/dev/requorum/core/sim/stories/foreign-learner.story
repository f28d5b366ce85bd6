# It shows this mistake: a learner on another cluster's data is said to be starting.
seed 890
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=11 operator=9 storage=LOCAL
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN x 4             # operator A takes a turn
FOREIGN 1            # member 1 is started on another cluster's data
