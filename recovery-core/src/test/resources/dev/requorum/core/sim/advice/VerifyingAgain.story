# The survivor crashes without the flag, until the cause in its log is corrected.
seed 1
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
LOSE_VOLUME 1
LOSE_VOLUME 2
UNTIL 0 6 100
BREAK 0
# Lasts: VerifyingAgain
MEND 0
# Ends: rebuilt, with all writes
