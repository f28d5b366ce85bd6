# never ended well: Verifying: demo-2 does not start, since its new directory has a damaged WAL. To begin again from former data, choose the survivor
seed 19000600
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=5 mended=true nodes=3 operator=1 storage=LOCAL
READ_DISKS           # the operator reads disks, and compares hashes
BACK_UP              # a backup is taken, if there is a quorum
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 26            # operator A takes a turn
EMPTY_VOLUME         # the files of member 0 are deleted
TURN x 12            # operator A takes a turn
INTERRUPT 0 2 84     # operator A will be interrupted: right before the members are asked it is stopped while the other one takes 6 turns
TURN x 2             # operator A takes a turn
FORCE_DELETE_POD     # the pod of member 0 is deleted by force
BRING_BACK 2         # the disk that member 2 had is found, and has a volume and a claim again
TURN x 19            # operator A takes a turn
DAMAGE_WAL 2         # the WAL of member 2 is damaged
