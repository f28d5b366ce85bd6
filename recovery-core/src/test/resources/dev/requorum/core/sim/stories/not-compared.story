# It shows this mistake: voters that start on former data are not compared.
seed 24
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=5 mended=false nodes=3 operator=0 storage=NETWORK
READ_DISKS           # the operator reads disks, and compares hashes
RECREATE             # the cluster is created again over the copies, with 0 more members. Member 0 starts last
