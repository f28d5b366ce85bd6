# Its first pod ran on behind a cut, and the second joined before the seal and was promoted.
seed 79011591
setup size=4 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=100 mended=false nodes=6 operator=0 storage=ZONAL
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN 1 x 5           # operator B takes a turn
KILL                 # the etcd of member 0 is killed
TURN 1               # operator B takes a turn
PARTITION 2          # cut off from all others: machine 1
WAIT 9               # 9 seconds pass, and no operator looks
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN x 3             # operator A takes a turn
WRITE                # a client writes
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
BURN 4               # machine 4 burns: its node is deleted, and another one comes
UNTIL 0 5 60         # operator A takes turns until the recovery comes to Verify, 60 at most
