# life 0 took a write although life 1 (rebuilt from demo-0) had begun
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=50 mended=true nodes=11 operator=9 storage=LOCAL
BREAK 1              # the etcd of member 1 dies, and at each start again
BREAK 2              # the etcd of member 2 dies, and at each start again
UNTIL 0 1 90         # operator A takes turns until the recovery comes to Fence, 90 at most
PARTITION 6          # cut off from all others: machine 1, machine 2
MEND 1               # member 1 can start again
MEND 2               # member 2 can start again
TURN                 # operator A takes a turn
WAIT                 # 0 seconds pass, and no operator looks
FORCE_DELETE_POD 1   # the pod of member 1 is deleted by force
FORCE_DELETE_POD 2   # the pod of member 2 is deleted by force
TURN x 60            # operator A takes a turn
