# set the volume of demo-1 aside, whose data is sound
seed 11000001
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=false nodes=5 operator=2 storage=ZONAL
READ_DISKS           # the operator reads disks, and compares hashes
BURN 1               # machine 1 burns: its node is deleted, and another one comes
EMPTY_VOLUME 1       # the files of member 1 are deleted
TURN x 4             # operator A takes a turn
FOREIGN 1            # member 1 is started on another cluster's data
