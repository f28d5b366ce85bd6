# The loss was never certain, since the only member that answered had a list from before the record.
seed 113470861
setup size=4 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=6 operator=1 storage=NETWORK
BACK_UP x 2          # a backup is taken, if there is a quorum
ASK_RESTORE 1 1      # a human asks for the backup that has 1 later ones, and 1 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
UNTIL 0 6 30         # operator A takes turns until the recovery comes to Disarm, 30 at most
TURN 1 x 6           # operator B takes a turn
TURN x 2             # operator A takes a turn
TURN x 12            # operator A takes a turn
HANG 2               # the etcd of member 2 stands still
TURN x 5             # operator A takes a turn
BREAK                # the etcd of member 0 dies, and at each start again
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
