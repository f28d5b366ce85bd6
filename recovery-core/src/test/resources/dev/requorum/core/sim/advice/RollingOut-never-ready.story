# The option that keeps a new pod from being Ready is taken back.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
NEVER_READY
# Lasts: RollingOut
EDIT_TEMPLATE 1
# Ends: without a rebuild
