# No fault but the checker's: the former data served again, so its later backup is the right one.
seed 710013846
setup size=1 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=2 operator=0 storage=NETWORK
READ_DISKS           # the operator reads disks, and compares hashes
BACK_UP              # a backup is taken, if there is a quorum
TURN                 # operator A takes a turn
ASK_RESTORE          # a human asks for the backup that has 0 later ones, and 0 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
UNTIL 0 2 30         # operator A takes turns until the recovery comes to Stop, 30 at most
BURN                 # machine 0 burns: its node is deleted, and another one comes
TURN x 37            # operator A takes a turn
DAMAGE_DATABASE      # the database of member 0 is damaged
TURN x 4             # operator A takes a turn
SCHEDULE_BACKUPS     # the owner asks for backups on schedule
TURN x 20            # operator A takes a turn
TURN 1 x 15          # operator B takes a turn
TURN x 2             # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
UNTIL 0 5 45         # operator A takes turns until the recovery comes to Verify, 45 at most
