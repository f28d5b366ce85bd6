# What keeps the only member from starting is fixed.
seed 1
setup size=1 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
BREAK 0
# Lasts: SingleMember
MEND 0
# Ends: without a rebuild
