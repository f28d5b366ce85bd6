# The operator forgot the node of a member whose new pod was placed before that node counted as silent.
seed 300072362
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=3 operator=1 storage=NETWORK
DELETE_NODE 1
DELETE_NODE 2
TURN 1 x 3
POWER_ON 2
HANG 2
LOSE_VOLUME
TURN
PARTITION 1
LOSE_VOLUME 2
TURN x 7
TURN 1 x 4
