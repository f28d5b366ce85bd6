seed 11
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=3 operator=2 storage=ZONAL
SCHEDULE_BACKUPS     # the owner asks for backups on schedule
