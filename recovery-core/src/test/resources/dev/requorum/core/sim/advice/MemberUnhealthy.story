# What keeps the member from starting is corrected.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
BREAK 1
# Lasts: MemberUnhealthy
MEND 1
# Ends: without a rebuild
