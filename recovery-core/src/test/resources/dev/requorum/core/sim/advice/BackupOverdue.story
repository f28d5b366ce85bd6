# No backup is made until the quorum is back.
seed 1
setup size=3 strategy=RESTORE mode=NEVER openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
SCHEDULE_BACKUPS
TURN 0 x 20
BREAK 1
BREAK 2
# Lasts: BackupOverdue
MEND 1
MEND 2
# Ends: without a rebuild
