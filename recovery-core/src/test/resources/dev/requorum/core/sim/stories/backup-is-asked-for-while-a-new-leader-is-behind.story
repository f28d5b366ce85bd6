# answered a request with a backup that lacks an earlier write
seed 51042177
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=11 operator=4 storage=NETWORK
SCHEDULE_BACKUPS     # the owner asks for backups on schedule
TURN 1               # operator B takes a turn
TURN x 3             # operator A takes a turn
UNTIL 0 2 45         # operator A takes turns until the recovery comes to Stop, 45 at most
TURN x 14            # operator A takes a turn
TURN 1 x 2           # operator B takes a turn
TURN x 5             # operator A takes a turn
OUT_OF_SERVICE       # machine 0 is switched off and tainted out-of-service
TURN x 10            # operator A takes a turn
PARTITION 2          # cut off from all others: machine 1
TURN                 # operator A takes a turn
OUT_OF_SERVICE 2     # machine 2 is switched off and tainted out-of-service
SLOW 1               # machine 1 is slow
TURN                 # operator A takes a turn
TURN 1 x 10          # operator B takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN 1 x 2           # operator B takes a turn
ASK_BACKUP           # a human asks for one backup
TURN 1               # operator B takes a turn
HEAL_ALL             # everybody reaches everybody again
TURN x 3             # operator A takes a turn
