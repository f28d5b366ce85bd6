# It shows this mistake: a request is answered with a backup that began before it.
seed 370
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=9 storage=LOCAL
SCHEDULE_BACKUPS     # the owner asks for backups on schedule
TURN x 11            # operator A takes a turn
ASK_BACKUP           # a human asks for one backup
