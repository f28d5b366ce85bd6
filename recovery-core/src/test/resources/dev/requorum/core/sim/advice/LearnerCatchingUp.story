# The learner is slow, and catches up by itself.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
WRITE 0 x 40
SLOW 3
RESIZE 4
# Shown: LearnerCatchingUp
# Ends: without a rebuild
