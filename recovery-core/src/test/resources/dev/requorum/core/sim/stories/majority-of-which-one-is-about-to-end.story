# The checker's fault: the same as with the hung member that wakes while its pod is deleted. Here it was one of a majority.
seed 50005369
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=40 mended=false nodes=3 operator=1 storage=NETWORK
SPLIT 6
PARTITION 2053
TURN
BREAK 1
TURN
HANG 2
STUCK 2
DELETE_POD 2
TURN x 2
HEAL_ALL
TURN
INTERRUPT 0 3 86
TURN x 9
TURN 1 x 15
