# The operator waited without advice for a learner that answered only peers, as a member of the cluster before the rebuild.
seed 222465019
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=40 mended=true nodes=3 operator=0 storage=LOCAL
LOSE_VOLUME 3
LOSE_VOLUME 1
LOSE_VOLUME 4
UNTIL 0 5 45
TURN 1 x 3
UNTIL 0 1 45
TURN x 3
PARTITION 28
TURN x 7
LOSE_VOLUME 4
DELETE_POD 3
TURN
LOSE_VOLUME 2
TURN x 10
LOSE_VOLUME 3
LOSE_VOLUME 2
LOSE_VOLUME
TURN x 34
TURN 1 x 2
TURN x 18
