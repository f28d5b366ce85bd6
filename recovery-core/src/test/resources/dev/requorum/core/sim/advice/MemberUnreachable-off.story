# The nodes are off and stay off. The owner deletes one, and taints the other.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=LOCAL
BURN 1
POWER_OFF 2
# Lasts: MemberUnreachable
DELETE_NODE 2
# Ends: rebuilt, with all writes
