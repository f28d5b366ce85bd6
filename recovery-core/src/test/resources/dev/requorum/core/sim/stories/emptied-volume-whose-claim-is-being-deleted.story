# never ended well, although a backup is left: NoSurvivor: demo-0 may have usable data, but its disk cannot be read: its pod does not run (CrashLoopBackOff: couldn't find local name). Make its pod run
seed 19000600
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=5 mended=true nodes=3 operator=1 storage=LOCAL
READ_DISKS           # the operator reads disks, and compares hashes
BACK_UP              # a backup is taken, if there is a quorum
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 28            # operator A takes a turn
EMPTY_VOLUME         # the files of member 0 are deleted
TURN x 17            # operator A takes a turn
INTERRUPT 0 2 84     # operator A will be interrupted: right before the members are asked it is stopped while the other one takes 6 turns
TURN                 # operator A takes a turn
DOOM_VOLUME          # somebody deletes the claim of member 0, which is in use
