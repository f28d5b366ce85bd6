seed 24
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=5 mended=false nodes=3 operator=0 storage=NETWORK
READ_DISKS           # the operator reads disks, and compares hashes
SCHEDULE_BACKUPS     # the owner asks for backups on schedule
UNTIL_BACKUP         # operator A takes turns until the pod of a backup has a node
POWER_OFF_BACKUP     # the machine with the pod of a backup loses power
UNTIL_DEFRAGMENTATION # operator A takes turns until a member is defragmented
TURN 1               # operator B takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
