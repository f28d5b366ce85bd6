# The other member that the message names is repaired, and the operator replaces the damaged one.
seed 1
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
BREAK 2
DAMAGE_DATABASE 1
# Lasts: MemberDamaged
MEND 2
# Ends: without a rebuild
