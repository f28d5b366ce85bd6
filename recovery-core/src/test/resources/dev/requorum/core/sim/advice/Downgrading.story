# A downgrade waits for a backup, until the owner names a bucket that exists.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
SCHEDULE_BACKUPS
LOSE_BUCKET
DOWNGRADE
# Lasts: Downgrading
CHANGE_BUCKET 1
# Ends: without a rebuild
