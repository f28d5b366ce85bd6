# The data of another cluster was put on the volume after its reading, and the cluster was rebuilt from it.
seed 20955
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=5 operator=4 storage=NETWORK
READ_DISKS           # the operator reads disks, and compares hashes
WIPE 2               # machine 2 is off, and its disks are replaced by empty ones
BREAK                # the etcd of member 0 dies, and at each start again
BREAK 1              # the etcd of member 1 dies, and at each start again
UNTIL 0 7 45         # operator A takes turns until the recovery comes to VerifyAgain, 45 at most
CUT 1 11             # machine 1 and the API server do not reach each other
TURN 1 x 4           # operator B takes a turn
TURN x 15            # operator A takes a turn
FOREIGN              # member 0 is started on another cluster's data
