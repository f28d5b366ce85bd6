# It began an empty cluster while the rebuild that was given up waited for its restore pod to go.
seed 1
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=9 storage=LOCAL
READ_DISKS           # the operator reads disks, and compares hashes
BACK_UP              # a backup is taken, if there is a quorum
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 40            # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
SCALE 3              # somebody scales the StatefulSet to 3
