# It shows this mistake: a volume that is to be kept until the loss is acknowledged is deleted.
seed 3
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=false nodes=5 operator=0 storage=LOCAL
READ_DISKS           # the operator reads disks, and compares hashes
EMPTY_VOLUME         # the files of member 0 are deleted
DAMAGE_DATABASE 2    # the database of member 2 is damaged
UNTIL 0 4 45         # operator A takes turns until the recovery comes to Adopt, 45 at most
INTERRUPT 0 3 68     # operator A will be interrupted: right before the record is stored it is stopped while the other one takes 5 turns
TURN x 4             # operator A takes a turn
TURN 1               # operator B takes a turn
