# It shows this mistake: a restore pod that is refused is replaced by a smaller one without a wait.
seed 18
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=5 mended=false nodes=11 operator=8 storage=LOCAL
LIMIT_RESTORES 2     # a quota refuses restore pods with the parts 2 (1 top-up, 2 draining, 4 sessions)
READ_DISKS           # the operator reads disks, and compares hashes
SNAPSHOT 2           # the volume of member 2 is copied
SNAPSHOT             # the volume of member 0 is copied
WRITE                # a client writes
WAIT 1               # 1 seconds pass, and no operator looks
RECREATE 2 1         # the cluster is created again over the copies, with 1 more members. Member 2 starts last
