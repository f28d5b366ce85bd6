# There is an earlier backup, and the operator goes on with it by itself.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
BACK_UP
WRITE
TURN 0 x 2
BACK_UP
DAMAGE_BACKUP 0
LOSE_VOLUME 0
LOSE_VOLUME 1
LOSE_VOLUME 2
# Shown: BackupUnusable
# Ends: rebuilt, with a reported loss
