# The removal of a voter that was added by hand is approved.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
ADD_VOTER 2
# Lasts: AwaitingApproval
APPROVE_ASKED
# Ends: without a rebuild
