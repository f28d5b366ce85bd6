# What keeps the members from starting is corrected.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
BREAK 0
BREAK 1
BREAK 2
# Lasts: NoSurvivor
MEND 0
MEND 1
MEND 2
# Ends: without a rebuild
