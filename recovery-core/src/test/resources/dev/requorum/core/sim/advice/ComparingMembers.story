# The member that could not be compared comes back.
seed 1
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
BREAK 2
CORRUPT 1
# Lasts: ComparingMembers
MEND 2
# Ends: without a rebuild
