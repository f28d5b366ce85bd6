# set the volume of demo-0 aside, whose data is sound
seed 23001125
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=3 operator=2 storage=LOCAL
SNAPSHOT             # the volume of member 0 is copied
TURN 1               # operator B takes a turn
ROLL_BACK            # the volume of member 0 is put back to its copy, if it follows
READ_DISKS           # the operator reads disks, and compares hashes
TURN x 7             # operator A takes a turn
FOREIGN              # member 0 is started on another cluster's data
