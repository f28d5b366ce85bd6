# The shorter grace period applied, although a learner on record had been promoted and could bring the quorum back.
seed 95677651
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=5 mended=false nodes=3 operator=1 storage=ZONAL
SNAPSHOT             # the volume of member 0 is copied
TURN 1               # operator B takes a turn
ROLL_BACK            # the volume of member 0 is put back to its copy, if it follows
READ_DISKS           # the operator reads disks, and compares hashes
TURN x 20            # operator A takes a turn
KILL 1               # the etcd of member 1 is killed
BREAK                # the etcd of member 0 dies, and at each start again
DAMAGE_WAL 2         # the WAL of member 2 is damaged
