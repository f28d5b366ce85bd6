# The only node that can mount the backups is cordoned, until it is uncordoned.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=3 operator=0 storage=ZONAL
BACKUPS_IN_ZONE 1
BACK_UP
DRAIN 1
LOSE_VOLUME 0
LOSE_VOLUME 1
LOSE_VOLUME 2
# Lasts: RestoreUnschedulable
POWER_ON 1
# Ends: rebuilt, with all writes
