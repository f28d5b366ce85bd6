# never ended well: BackupUnusable: The backup of 2026-01-31T12:00:03Z is missing (etcd/demo/uid/20260131T120003Z-1.db.gz), and no other one is left. Put it back, and delete pod demo-restore
seed 16577714
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=5 mended=true nodes=3 operator=0 storage=LOCAL
KEEP_LOG             # the owner asks for backups and a continuous log
UNTIL_LOG            # operator A takes turns until the pod of the log follows a member
TURN x 2             # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
UNTIL 0 8 60         # operator A takes turns until the recovery comes to scaling out, 60 at most
TURN x 5             # operator A takes a turn
ASK_BACKUP           # a human asks for one backup
TURN x 3             # operator A takes a turn
WRITE                # a client writes
TURN x 9             # operator A takes a turn
ASK_RESTORE 1 2      # a human asks for the backup that has 1 later ones, and 2 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
UNTIL 0 4 60         # operator A takes turns until the recovery comes to Adopt, 60 at most
UNTIL 0 8 30         # operator A takes turns until the recovery comes to scaling out, 30 at most
TURN x 5             # operator A takes a turn
WRITE                # a client writes
TURN                 # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
UNTIL 0 4 60         # operator A takes turns until the recovery comes to Adopt, 60 at most
UNTIL 0 8 30         # operator A takes turns until the recovery comes to scaling out, 30 at most
TURN x 7             # operator A takes a turn
PARTITION 2          # cut off from all others: machine 1
TURN x 2             # operator A takes a turn
TURN 1 x 4           # operator B takes a turn
TURN                 # operator A takes a turn
WIPE 2               # machine 2 is off, and its disks are replaced by empty ones
BURN                 # machine 0 burns: its node is deleted, and another one comes
TURN                 # operator A takes a turn
