seed 436
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=5 mended=true nodes=3 operator=1 storage=ZONAL
SCHEDULE_BACKUPS     # the owner asks for backups on schedule
UNTIL_BACKUP         # operator A takes turns until the pod of a backup has a node
TURN 1 x 11          # operator B takes a turn
FRAGMENT             # the databases have much free space
INTERRUPT 0 2 293    # operator A will be interrupted: right after the members are asked it is stopped while the other one takes 19 turns
TURN                 # operator A takes a turn
