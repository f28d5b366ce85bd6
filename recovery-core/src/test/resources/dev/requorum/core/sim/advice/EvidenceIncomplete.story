# The operator may read the volumes again.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
HIDE 2
RESIZE 4
# Lasts: EvidenceIncomplete
SHOW
# Ends: without a rebuild
