# The product's fault: the message that asks for an approval named all members that were passed over, and was longer than 250
# characters. `explain` tells of them.
seed 39087216
setup size=5 strategy=FORCE_NEW_CLUSTER mode=APPROVE openEarly=true busy=100 mended=true nodes=7 operator=4 storage=LOCAL
PARTITION 1
TURN 1 x 6
BURN 1
BREAK 2
LOSE_VOLUME 4
HEAL_ALL
TURN x 14
TURN 1 x 6
TURN x 10
BREAK 3
TURN
