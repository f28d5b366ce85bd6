# A quota refuses the pod of the learner, until it is raised.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
REFUSE_PODS
RESIZE 4
# Lasts: StartingLearner
ACCEPT_PODS
# Ends: without a rebuild
