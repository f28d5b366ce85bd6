# The owner puts the volume aside.
seed 1
setup size=3 strategy=RESTORE mode=NEVER openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
DAMAGE_DATABASE 1
# Lasts: MemberDamaged
KEEP_VOLUME 1
DOOM_VOLUME 1
DELETE_POD 1
# Ends: without a rebuild
