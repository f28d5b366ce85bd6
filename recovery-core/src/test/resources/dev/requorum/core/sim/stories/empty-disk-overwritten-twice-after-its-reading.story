# set the volume of demo-1 aside, whose data is sound
seed 255282
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=40 mended=false nodes=11 operator=4 storage=NETWORK
READ_DISKS           # the operator reads disks, and compares hashes
BURN 1               # machine 1 burns: its node is deleted, and another one comes
EMPTY_VOLUME 1       # the files of member 1 are deleted
TURN x 4             # operator A takes a turn
FOREIGN 1 x 2        # member 1 is started on another cluster's data
