# The members are brought back.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
IMAGE_WITHOUT_VERSION
BREAK 0
BREAK 1
KILL 2
# Lasts: VersionUnsafe
MEND 0
MEND 1
# Ends: without a rebuild
