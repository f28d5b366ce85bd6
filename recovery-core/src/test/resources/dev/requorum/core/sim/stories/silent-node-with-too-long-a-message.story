# The product's fault: the message named the silent node, and also who answers in the first member's place. It was longer than 250
# characters.
seed 223727066
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=3 operator=1 storage=NETWORK
BREAK 1
BURN 1
FOREIGN
TURN x 2
DELETE_NODE 2
TURN x 2
LOSE_VOLUME 4
TURN 1 x 4
PARTITION 1
TURN 1 x 3
TURN x 3
LOSE_VOLUME 3
LOSE_VOLUME 2
TURN x 2
