# never ended well: the advice for QuorumUndetermined does not help
seed 2352
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=3 operator=1 storage=NETWORK
BACK_UP              # a backup is taken, if there is a quorum
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
UNTIL 0 3 60         # operator A takes turns until the recovery comes to Restore, 60 at most
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 2             # operator A takes a turn
INTERRUPT 1 2 54     # operator B will be interrupted: right before the members are asked it is stopped for 4 seconds
TURN                 # operator A takes a turn
TURN 1               # operator B takes a turn
TURN x 10            # operator A takes a turn
TURN 1 x 2           # operator B takes a turn
INTERRUPT 0 2 341    # operator A will be interrupted: right after the members are asked it is stopped while the other one takes 22 turns
TURN                 # operator A takes a turn
EMPTY_VOLUME         # the files of member 0 are deleted
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
BRING_BACK 2         # the disk that member 2 had is found, and has a volume and a claim again
