# The simulated owner overwrote that approval with the hash of the finished rebuild.
seed 226412310
setup size=5 strategy=FORCE_NEW_CLUSTER mode=APPROVE openEarly=false busy=40 mended=true nodes=11 operator=8 storage=ZONAL
BACK_UP              # a backup is taken, if there is a quorum
ASK_RESTORE 0 1      # a human asks for the backup that has 0 later ones, and 1 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
UNTIL 0 7 30         # operator A takes turns until the recovery comes to VerifyAgain, 30 at most
TURN x 7             # operator A takes a turn
READ_DISKS           # the operator reads disks, and compares hashes
CORRUPT 1            # member 1 reports that its data is corrupt
