# It shows this mistake: retention deletes the backups of a former cluster of the same name.
seed 11
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=3 operator=2 storage=ZONAL
TURN x 4             # operator A takes a turn
SCHEDULE_BACKUPS     # the owner asks for backups on schedule
TURN x 14            # operator A takes a turn
TURN 1 x 2           # operator B takes a turn
