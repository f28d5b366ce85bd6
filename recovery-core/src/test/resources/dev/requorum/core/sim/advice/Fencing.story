# A container on the node that the message names does not end, until the node is repaired.
seed 1
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
BREAK 0
BREAK 1
BREAK 2
STUCK 3
STUCK 4
# Lasts: Fencing
FREE 3
FREE 4
# Ends: rebuilt, with all writes
