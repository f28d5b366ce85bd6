# A quorum was there between two looks, and nobody serves any more who could prove it: the window goes on. No fault but the checker's.
seed 1151
setup size=2 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=2 operator=1 storage=LOCAL
BREAK 1
TURN 1 x 5
KILL
TURN x 31
MEND 1
TURN x 4
DELETE_NODE 1
KILL
TURN x 6
