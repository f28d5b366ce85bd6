# The product's fault: the claims could not be read while a learner joined and was promoted; then it was restarted, and the other
# voter lost. Nobody knew whether it ran on its own claim, so that the cluster was not rebuilt from it.
seed 970006382
setup size=2 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=40 mended=true nodes=11 operator=9 storage=LOCAL
SPLIT 2
HEAL 1 9
LOSE_VOLUME
UNTIL 0 6 45
DELETE_POD
TURN x 5
HIDE 2
TURN x 3
TURN 1 x 7
HEAL_ALL
TURN x 5
LOSE_VOLUME 1
KILL
