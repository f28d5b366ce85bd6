# The product's fault: a learner that had never started was to be removed, since its claim was on a node that had burnt. An operator
# replaced the claim and was stopped; the other one started and promoted the learner; then the first one removed the new voter.
seed 39077731
setup size=2 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=40 mended=true nodes=3 operator=0 storage=LOCAL
WIPE 1
POWER_ON 1
TURN 1 x 5
UNTIL 0 8 45
PARTITION 2
TURN 1 x 2
TURN x 4
INTERRUPT 0 4 79
BURN 1
TURN
