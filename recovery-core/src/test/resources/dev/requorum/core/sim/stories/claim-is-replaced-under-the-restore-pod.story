# never ended well: Restoring: Waiting for pod demo-restore to make directory 20260131-120001-0-1
seed 9000000
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=5 mended=true nodes=3 operator=0 storage=LOCAL
BACK_UP              # a backup is taken, if there is a quorum
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 13            # operator A takes a turn
INTERRUPT 0 2 36     # operator A will be interrupted: right before the members are asked it is stopped while the other one takes 3 turns
TURN                 # operator A takes a turn
WIPE                 # machine 0 is off, and its disks are replaced by empty ones
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
SCALE 2              # somebody scales the StatefulSet to 2
TURN                 # operator A takes a turn
