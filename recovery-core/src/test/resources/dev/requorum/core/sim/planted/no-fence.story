seed 1058
setup size=2 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=2 operator=0 storage=ZONAL
KILL_RESTORES 2      # the next 2 restores are killed in the middle
BREAK 1              # the etcd of member 1 dies, and at each start again
UNTIL 0 1 45         # operator A takes turns until the recovery comes to Fence, 45 at most
PARTITION 2          # cut off from all others: machine 1
TURN 1 x 4           # operator B takes a turn
TURN                 # operator A takes a turn
FORCE_DELETE_POD 1   # the pod of member 1 is deleted by force
TURN x 30            # operator A takes a turn
