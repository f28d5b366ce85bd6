# never ended well: MemberCorrupt: The data of demo-2 differs from that of the majority. It is replaced when all other members are healthy, and demo-0 is not
seed 720001220
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=40 mended=true nodes=3 operator=2 storage=NETWORK
READ_DISKS           # the operator reads disks, and compares hashes
MODE 1               # the mode is APPROVE
CHANGE_VALUE 2       # the disk of member 2 changes a value, and nobody notices
COMPARE              # it is time to compare the voters
TURN 1 x 6           # operator B takes a turn
FOREIGN 2            # member 2 is started on another cluster's data
DOOM_VOLUME          # somebody deletes the claim of member 0, which is in use
