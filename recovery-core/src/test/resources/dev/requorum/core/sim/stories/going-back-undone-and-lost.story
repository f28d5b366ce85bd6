# No fault but the simulator's: the second request asked for the discarded writes.
seed 32832967
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=3 operator=1 storage=LOCAL
BACK_UP              # a backup is taken, if there is a quorum
TURN                 # operator A takes a turn
BACK_UP              # a backup is taken, if there is a quorum
ASK_RESTORE 1 4      # a human asks for the backup that has 1 later ones, and 4 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
UNTIL 1 6 30         # operator B takes turns until the recovery comes to Disarm, 30 at most
BACK_UP              # a backup is taken, if there is a quorum
ASK_RESTORE 1 7      # a human asks for the backup that has 1 later ones, and 7 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
UNTIL 0 1 30         # operator A takes turns until the recovery comes to Fence, 30 at most
TURN x 11            # operator A takes a turn
DOOM_VOLUME          # somebody deletes the claim of member 0, which is in use
