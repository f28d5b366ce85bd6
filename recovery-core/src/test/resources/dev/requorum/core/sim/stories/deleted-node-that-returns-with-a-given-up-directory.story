# The loss of the new directory was reported, so its member must be stopped when it comes back.
seed 100388
setup size=1 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=40 mended=true nodes=11 operator=9 storage=LOCAL
READ_DISKS           # the operator reads disks, and compares hashes
KEEP_LOG             # the owner asks for backups and a continuous log
UNTIL_LOG            # operator A takes turns until the pod of the log follows a member
TURN x 5             # operator A takes a turn
KILL_RESTORES 2      # the next 2 restores are killed in the middle
TURN                 # operator A takes a turn
DAMAGE_DATABASE      # the database of member 0 is damaged
TURN 1 x 2           # operator B takes a turn
DAMAGE_BACKUP        # the backup that has 0 later ones is damaged
TURN 1 x 11          # operator B takes a turn
TURN x 11            # operator A takes a turn
UNTIL 0 4 30         # operator A takes turns until the recovery comes to Adopt, 30 at most
INTERRUPT 0 1 12     # operator A will be interrupted: right before Kubernetes is looked at the connection breaks
TURN 1 x 10          # operator B takes a turn
TURN x 2             # operator A takes a turn
TURN 1 x 25          # operator B takes a turn
TURN x 10            # operator A takes a turn
DELETE_NODE          # machine 0 is switched off and its node deleted
TURN 1               # operator B takes a turn
