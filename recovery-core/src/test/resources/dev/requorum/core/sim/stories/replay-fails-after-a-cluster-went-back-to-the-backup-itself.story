# No record showed any more that the backup had a log, so it was never offered without it.
seed 158613776
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=3 operator=0 storage=NETWORK
READ_DISKS           # the operator reads disks, and compares hashes
KEEP_LOG             # the owner asks for backups and a continuous log
TURN x 6             # operator A takes a turn
SPLIT 1              # cut off from all others, but not from the API server: machine 0
TURN                 # operator A takes a turn
TURN_OFF_LOG         # the owner turns the continuous log off
BACK_UP              # a backup is taken, if there is a quorum
TURN 1               # operator B takes a turn
ASK_RESTORE 1        # a human asks for the backup that has 1 later ones, and 0 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
UNTIL 0 8 30         # operator A takes turns until the recovery comes to scaling out, 30 at most
TURN 1 x 3           # operator B takes a turn
TURN x 4             # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
HEAL_ALL             # everybody reaches everybody again
UNTIL 0 8 60         # operator A takes turns until the recovery comes to scaling out, 60 at most
TURN x 2             # operator A takes a turn
TURN 1 x 6           # operator B takes a turn
TURN x 23            # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
MODE 2               # the mode is NEVER
FAIL_REPLAYS         # each replay of a log onto a backup fails
PARTITION 3          # cut off from all others: machine 0, machine 1
TURN 1 x 4           # operator B takes a turn
TURN x 4             # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
