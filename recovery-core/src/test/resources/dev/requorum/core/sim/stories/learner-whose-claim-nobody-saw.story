# The product's fault: a learner joined while the claims could not be read, and lost its own before they could. Nobody knew which one
# it had been, so that the member was waited for, for ever. It is sealed and promoted only once its claim was seen.
seed 39079650
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=11 operator=3 storage=NETWORK
LOSE_VOLUME 3
LOSE_VOLUME 4
TURN x 10
TURN 1
TURN x 2
HIDE 2
TURN 1
TURN
LOSE_VOLUME 4
TURN
