# It shows this mistake: former disks are said to have all writes, although a rebuilt member may have served.
seed 84
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=9 storage=LOCAL
READ_DISKS           # the operator reads disks, and compares hashes
BREAK 1              # the etcd of member 1 dies, and at each start again
BREAK 2              # the etcd of member 2 dies, and at each start again
UNTIL 0 5 90         # operator A takes turns until the recovery comes to Verify, 90 at most
WAIT 10              # 10 seconds pass, and no operator looks
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
CHOOSE 1             # a human chooses member 1 as the survivor
TURN x 17            # operator A takes a turn
MEND 1               # member 1 can start again
TURN x 16            # operator A takes a turn
