# It shows this mistake: a directory without the end of the WAL is said to have all that the disk held.
seed 10
setup size=2 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=2 operator=0 storage=ZONAL
READ_DISKS           # the operator reads disks, and compares hashes
HANG                 # the etcd of member 0 stands still
TURN 1               # operator B takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
