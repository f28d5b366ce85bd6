# The operator makes the first backup by itself.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
SCHEDULE_BACKUPS
# Shown: BackupAwaited
# Ends: without a rebuild
