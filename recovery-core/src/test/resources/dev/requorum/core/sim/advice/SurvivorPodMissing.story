# The pod of the survivor was deleted, and its node does not hear of that until the network is repaired.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
CUT 0 11
WAIT 10
DELETE_POD 0
LOSE_VOLUME 1
LOSE_VOLUME 2
# Lasts: SurvivorPodMissing
HEAL_ALL
# Ends: rebuilt, with all writes
