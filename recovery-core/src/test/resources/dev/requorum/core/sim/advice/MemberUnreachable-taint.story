# The nodes are off and stay off. The owner taints them, and the members move with their volumes.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
POWER_OFF 1
POWER_OFF 2
# Lasts: MemberUnreachable
OUT_OF_SERVICE 1
OUT_OF_SERVICE 2
# Ends: without a rebuild
