# A member is brought back with its volume.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
KEEP_VOLUME 0
LOSE_VOLUME 0
LOSE_VOLUME 1
LOSE_VOLUME 2
# Lasts: NoSurvivor
BRING_BACK 0
# Ends: rebuilt, with all writes
