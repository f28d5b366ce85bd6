# Its revision did not show that its member list was old, so the loss stayed uncertain.
seed 63016806
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=7 operator=4 storage=NETWORK
BACK_UP x 2          # a backup is taken, if there is a quorum
ASK_RESTORE 1 1      # a human asks for the backup that has 1 later ones, and 1 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
UNTIL 0 6 30         # operator A takes turns until the recovery comes to Disarm, 30 at most
TURN 1 x 5           # operator B takes a turn
TURN x 14            # operator A takes a turn
HANG 2               # the etcd of member 2 stands still
TURN x 5             # operator A takes a turn
BREAK                # the etcd of member 0 dies, and at each start again
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
