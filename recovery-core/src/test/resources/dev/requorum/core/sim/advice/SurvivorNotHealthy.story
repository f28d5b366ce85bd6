# The survivor hangs when it is to be stopped. The owner finds out why, and it goes on.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
LOSE_VOLUME 1
LOSE_VOLUME 2
UNTIL 0 1 100
HANG 0
# Lasts: SurvivorNotHealthy
WAKE 0
# Ends: rebuilt, with all writes
