# It shows this mistake: a member that only crashes is replaced.
seed 15
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=5 operator=4 storage=ZONAL
READ_DISKS           # the operator reads disks, and compares hashes
BREAK                # the etcd of member 0 dies, and at each start again
WAIT 5               # 5 seconds pass, and no operator looks
