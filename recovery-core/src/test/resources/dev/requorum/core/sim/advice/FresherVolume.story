# The members with the later data run again.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
SPLIT 1
WRITE
TURN 0 x 3
BREAK 1
BREAK 2
HEAL_ALL
# Shown: FresherVolume
MEND 1
MEND 2
# Ends: without a rebuild
