# The last voter still called itself a learner. It was not chosen, and its volume kept the backup from being used.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=9 storage=LOCAL
TURN x 2             # operator A takes a turn
READ_DISKS           # the operator reads disks, and compares hashes
TURN x 3             # operator A takes a turn
BACK_UP              # a backup is taken, if there is a quorum
TURN                 # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 41            # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 30            # operator A takes a turn
