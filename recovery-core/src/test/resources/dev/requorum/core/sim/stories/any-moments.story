# It shows this mistake: members start on volumes of different moments.
seed 40
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=40 mended=true nodes=3 operator=2 storage=ZONAL
READ_DISKS           # the operator reads disks, and compares hashes
SNAPSHOT             # the volume of member 0 is copied
SNAPSHOT 1           # the volume of member 1 is copied
WRITE x 2            # a client writes
RECREATE 2 1         # the cluster is created again over the copies, with 1 more members. Member 2 starts last
