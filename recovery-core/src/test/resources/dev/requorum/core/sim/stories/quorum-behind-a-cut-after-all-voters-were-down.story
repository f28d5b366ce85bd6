seed 171569080
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=40 mended=false nodes=11 operator=10 storage=NETWORK
BREAK 2              # the etcd of member 2 dies, and at each start again
BREAK 1              # the etcd of member 1 dies, and at each start again
BREAK                # the etcd of member 0 dies, and at each start again
UNTIL 0 1 45         # operator A takes turns until the recovery comes to Fence, 45 at most
PARTITION 7          # cut off from all others: machine 0, machine 1, machine 2
TURN x 7             # operator A takes a turn
FORCE_DELETE_POD     # the pod of member 0 is deleted by force
TURN x 3             # operator A takes a turn
TURN 1 x 2           # operator B takes a turn
MEND                 # member 0 can start again
TURN 1               # operator B takes a turn
MEND 2               # member 2 can start again
TURN                 # operator A takes a turn
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN                 # operator A takes a turn
