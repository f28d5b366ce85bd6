# never ended well, although a voter's data is left: NoSurvivor: The volume of demo-0, the survivor, is lost, and no other member has what was written since the rebuild. Restore from a backup
seed 147675065
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=40 mended=true nodes=3 operator=1 storage=LOCAL
BREAK 2              # the etcd of member 2 dies, and at each start again
BREAK 1              # the etcd of member 1 dies, and at each start again
UNTIL 0 1 45         # operator A takes turns until the recovery comes to Fence, 45 at most
HIDE 4               # Kubernetes does not tell of its INITIAL_CLUSTER
TURN x 5             # operator A takes a turn
WAIT 2               # 2 seconds pass, and no operator looks
PARTITION 4          # cut off from all others: machine 2
TURN 1 x 2           # operator B takes a turn
TURN                 # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
