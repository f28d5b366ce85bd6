# The container of the survivor does not end, until its node is repaired.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
STUCK 0
LOSE_VOLUME 1
LOSE_VOLUME 2
# Lasts: Stopping
FREE 0
# Ends: rebuilt, with all writes
