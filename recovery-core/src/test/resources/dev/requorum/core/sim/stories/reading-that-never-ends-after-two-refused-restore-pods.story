# never ended well: ReadingDisks: Reading the disks of demo-1, now that no member can run
seed 11000001
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=false nodes=5 operator=2 storage=ZONAL
READ_DISKS           # the operator reads disks, and compares hashes
KEEP_LOG             # the owner asks for backups and a continuous log
UNTIL_LOG            # operator A takes turns until the pod of the log follows a member
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 4             # operator A takes a turn
EMPTY_VOLUME 1       # the files of member 1 are deleted
TURN x 6             # operator A takes a turn
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 17            # operator A takes a turn
BURN 1               # machine 1 burns: its node is deleted, and another one comes
LIMIT_RESTORES 7     # a quota refuses restore pods with the parts 7 (1 top-up, 2 draining, 4 sessions)
