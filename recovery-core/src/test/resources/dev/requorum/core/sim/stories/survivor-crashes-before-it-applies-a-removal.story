# Its disk still lists the removed member, for which no rebuild has to wait.
seed 63007963
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=100 mended=false nodes=5 operator=4 storage=LOCAL
READ_DISKS           # the operator reads disks, and compares hashes
RESIZE 2             # 2 members are asked for
TURN x 6             # operator A takes a turn
BREAK                # the etcd of member 0 dies, and at each start again
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
