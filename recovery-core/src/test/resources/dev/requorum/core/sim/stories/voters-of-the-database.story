# It shows this mistake: a majority is counted among the voters that the database lists.
seed 52
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=3 operator=0 storage=LOCAL
READ_DISKS           # the operator reads disks, and compares hashes
OLD_ETCD             # databases go on listing promoted members as learners
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 8             # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN 1 x 12          # operator B takes a turn
SPLIT 1              # cut off from all others, but not from the API server: machine 0
WAIT 3               # 3 seconds pass, and no operator looks
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
