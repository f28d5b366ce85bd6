seed 29
setup size=2 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=4 operator=0 storage=LOCAL
SCHEDULE_BACKUPS     # the owner asks for backups on schedule
TURN x 4             # operator A takes a turn
CHANGE_BUCKET 2      # backups are to be stored in bucket 2
TURN                 # operator A takes a turn
