# demo-2 is back under its old id with an empty disk
seed 147671439
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=3 operator=2 storage=ZONAL
SCHEDULE_BACKUPS     # the owner asks for backups on schedule
BACK_UP              # a backup is taken, if there is a quorum
CUT 0 11             # machine 0 and the API server do not reach each other
TURN x 2             # operator A takes a turn
TURN 1               # operator B takes a turn
ASK_RESTORE 1 4      # a human asks for the backup that has 1 later ones, and 4 revisions of its log
TURN                 # operator A takes a turn
APPROVE_RESTORE      # a human approves the last request to go back
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN                 # operator A takes a turn
UNTIL 0 7 30         # operator A takes turns until the recovery comes to VerifyAgain, 30 at most
TURN x 2             # operator A takes a turn
