seed 11
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=3 operator=2 storage=ZONAL
SCHEDULE_BACKUPS     # the owner asks for backups on schedule
TURN x 5             # operator A takes a turn
TURN 1               # operator B takes a turn
TURN x 2             # operator A takes a turn
REFUSE_PODS          # a quota refuses all new pods
TURN                 # operator A takes a turn
TURN 1 x 5           # operator B takes a turn
TURN x 6             # operator A takes a turn
