# It shows this mistake: the WAL of one disk is said to have every acknowledged write.
seed 12
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=6 storage=LOCAL
READ_DISKS           # the operator reads disks, and compares hashes
SPLIT 1              # cut off from all others, but not from the API server: machine 0
TURN                 # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
