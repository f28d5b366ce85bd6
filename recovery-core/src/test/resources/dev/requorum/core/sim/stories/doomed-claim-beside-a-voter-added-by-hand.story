# The last voter waits for a leader, and its disk cannot be read. A voter that was added by hand hid that its claim is being deleted.
seed 80630146
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=3 operator=2 storage=LOCAL
ADD_VOTER 1          # somebody adds a voter elsewhere
TURN 1 x 2           # operator B takes a turn
TURN x 2             # operator A takes a turn
TURN 1               # operator B takes a turn
TURN                 # operator A takes a turn
SCHEDULE_BACKUPS     # the owner asks for backups on schedule
TURN x 4             # operator A takes a turn
DOOM_VOLUME 3        # somebody deletes the claim of member 3, which is in use
TURN x 18            # operator A takes a turn
UNTIL_BACKUP         # operator A takes turns until the pod of a backup has a node
CUT_OFF_BACKUP       # the machine with the pod of a backup does not reach the API server
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 4        # pod and claim of member 4 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
UNTIL 0 2 45         # operator A takes turns until the recovery comes to Stop, 45 at most
DELETE_POD 2         # the pod of member 2 is deleted
TURN                 # operator A takes a turn
