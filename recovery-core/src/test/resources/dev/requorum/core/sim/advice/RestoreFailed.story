# The cause is corrected, and the pod is deleted.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
KILL_RESTORES 99
LOSE_VOLUME 1
LOSE_VOLUME 2
# Lasts: RestoreFailed
KILL_RESTORES 0
DELETE_RESTORE
# Ends: rebuilt, with all writes
