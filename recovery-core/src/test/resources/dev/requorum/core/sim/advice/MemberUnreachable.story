# The network is repaired.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
PARTITION 6
# Lasts: MemberUnreachable
HEAL_ALL
# Ends: without a rebuild
