# Two members lose their pods while no pod can be created, for much longer than the grace period.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
REFUSE_PODS
DELETE_POD 1
DELETE_POD 2
# Shown: RecoveryBlocked
# Lasts: PodsMissing
ACCEPT_PODS
# Ends: without a rebuild
