# The operator replaces the member by itself.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
CHANGE_VALUE 1
COMPARE
# Shown: MemberCorrupt
# Ends: without a rebuild
