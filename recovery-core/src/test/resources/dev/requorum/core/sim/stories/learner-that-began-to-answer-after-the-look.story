# No fault but the checker's: the learner served no clients when the operator looked, and etcd refused the promotion.
seed 300060113
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=10 storage=LOCAL
SLOW 1
LOSE_VOLUME 1
TURN x 9
PARTITION 1
PARTITION 4
INTERRUPT 0 3 79
TURN
HEAL 0 2
TURN
DELETE_POD 1
TURN x 3
HEAL_ALL
TURN
