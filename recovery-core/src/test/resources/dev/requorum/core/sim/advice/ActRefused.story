# A quota would refuse the pods of a rebuild, until it is raised.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
REFUSE_PODS
LOSE_VOLUME 1
LOSE_VOLUME 2
# Shown: RecoveryBlocked
# Lasts: ActRefused
ACCEPT_PODS
# Ends: rebuilt, with all writes
