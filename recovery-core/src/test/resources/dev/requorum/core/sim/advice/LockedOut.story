# The manifest gets spec.auth, which changes the pod template.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
LOCK_OUT
# Lasts: LockedOut
EDIT_TEMPLATE 2
# Ends: without a rebuild
