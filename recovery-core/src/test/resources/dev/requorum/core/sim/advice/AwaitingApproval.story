# The owner approves the plan.
seed 1
setup size=3 strategy=RESTORE mode=APPROVE openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
LOSE_VOLUME 1
LOSE_VOLUME 2
# Lasts: AwaitingApproval
APPROVE
# Ends: rebuilt, with all writes
