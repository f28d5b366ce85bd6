# cut the StatefulSet to [0, 1) while a majority was alive
seed 22009718
setup size=3 strategy=FORCE_NEW_CLUSTER mode=APPROVE openEarly=false busy=5 mended=false nodes=11 operator=0 storage=LOCAL
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
BREAK 2              # the etcd of member 2 dies, and at each start again
TURN x 19            # operator A takes a turn
TURN 1 x 9           # operator B takes a turn
TURN                 # operator A takes a turn
MEND 2               # member 2 can start again
PARTITION 4          # cut off from all others: machine 2
TURN x 3             # operator A takes a turn
