# The only member hangs while the others are added, until it goes on.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
LOSE_VOLUME 1
LOSE_VOLUME 2
UNTIL 0 8 100
HANG 0
# Lasts: MemberListUnusable
WAKE 0
# Ends: rebuilt, with all writes
