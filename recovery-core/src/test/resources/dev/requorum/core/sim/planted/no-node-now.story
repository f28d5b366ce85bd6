seed 63
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=40 mended=false nodes=5 operator=0 storage=LOCAL
READ_DISKS           # the operator reads disks, and compares hashes
OUT_OF_SERVICE 2     # machine 2 is switched off and tainted out-of-service
BREAK 1              # the etcd of member 1 dies, and at each start again
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 13            # operator A takes a turn
TURN 1               # operator B takes a turn
TURN                 # operator A takes a turn
