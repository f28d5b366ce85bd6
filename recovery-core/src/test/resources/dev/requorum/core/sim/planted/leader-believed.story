seed 158
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=5 operator=3 storage=LOCAL
READ_DISKS           # the operator reads disks, and compares hashes
CORRUPT 1            # member 1 reports that its data is corrupt
TURN 1 x 3           # operator B takes a turn
TURN x 3             # operator A takes a turn
