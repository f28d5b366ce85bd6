# The survivor crashes in its new directory, until the cause in its log is corrected.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
LOSE_VOLUME 1
LOSE_VOLUME 2
UNTIL 0 5 100
BREAK 0
# Lasts: Verifying
MEND 0
# Ends: rebuilt, with all writes
