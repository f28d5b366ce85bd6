# It shows this mistake: a remembered backup is looked for in the bucket that the manifest names now.
seed 29
setup size=2 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=4 operator=0 storage=LOCAL
SCHEDULE_BACKUPS     # the owner asks for backups on schedule
TURN x 3             # operator A takes a turn
CHANGE_BUCKET 2      # backups are to be stored in bucket 2
TURN x 2             # operator A takes a turn
