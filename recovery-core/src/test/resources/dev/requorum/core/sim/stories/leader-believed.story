# It shows this mistake: the members that differ from the leader are taken for corrupt.
seed 284
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=5 operator=3 storage=LOCAL
READ_DISKS           # the operator reads disks, and compares hashes
CHANGE_VALUE 2       # the disk of member 2 changes a value, and nobody notices
COMPARE              # it is time to compare the voters
TURN x 6             # operator A takes a turn
