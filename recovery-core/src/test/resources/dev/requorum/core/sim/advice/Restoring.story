# The node of the pod is off, until it is started.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=LOCAL
LOSE_VOLUME 1
LOSE_VOLUME 2
UNTIL 0 3 100
CUT 0 11
# Lasts: Restoring
HEAL_ALL
# Ends: rebuilt, with all writes
