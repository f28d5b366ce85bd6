# It shows this mistake: a backup whose pod is on a silent node stays under way.
seed 42
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=100 mended=false nodes=5 operator=4 storage=LOCAL
SCHEDULE_BACKUPS     # the owner asks for backups on schedule
TURN x 5             # operator A takes a turn
UNTIL_BACKUP         # operator A takes turns until the pod of a backup has a node
CUT_OFF_BACKUP       # the machine with the pod of a backup does not reach the API server
TURN x 8             # operator A takes a turn
TURN 1 x 30          # operator B takes a turn
