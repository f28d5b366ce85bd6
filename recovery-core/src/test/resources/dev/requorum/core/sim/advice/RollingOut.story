# A pod does not end, until its node is repaired.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
STUCK 0
STUCK 1
STUCK 2
EDIT_TEMPLATE 2
# Lasts: RollingOut
FREE 0
FREE 1
FREE 2
# Ends: without a rebuild
