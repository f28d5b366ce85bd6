# The owner puts aside the volume of the member, and of no other.
seed 1
setup size=3 strategy=RESTORE mode=NEVER openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
CHANGE_VALUE 1
COMPARE
# Lasts: MemberCorrupt
KEEP_VOLUME 1
DOOM_VOLUME 1
DELETE_POD 1
# Ends: without a rebuild
