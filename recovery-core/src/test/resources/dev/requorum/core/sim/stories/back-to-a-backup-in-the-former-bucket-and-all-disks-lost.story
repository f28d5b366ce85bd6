# The log was linked to a backup in the former bucket, where no restore finds that log.
seed 258786699
setup size=2 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=2 operator=1 storage=LOCAL
BACK_UP              # a backup is taken, if there is a quorum
BREAK 1              # the etcd of member 1 dies, and at each start again
UNTIL_LOG            # operator A takes turns until the pod of the log follows a member
KEEP_LOG             # the owner asks for backups and a continuous log
TURN x 2             # operator A takes a turn
CHANGE_BUCKET 1      # backups are to be stored in bucket 1
UNTIL 0 8 30         # operator A takes turns until the recovery comes to scaling out, 30 at most
TURN                 # operator A takes a turn
TURN 1 x 8           # operator B takes a turn
TURN x 5             # operator A takes a turn
ASK_RESTORE 1 3      # a human asks for the backup that has 1 later ones, and 3 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
UNTIL 0 8 30         # operator A takes turns until the recovery comes to scaling out, 30 at most
TURN x 5             # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
