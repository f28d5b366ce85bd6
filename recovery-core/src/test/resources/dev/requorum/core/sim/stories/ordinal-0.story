# It shows this mistake: the first ordinal that answers is the survivor, not the freshest.
seed 846
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=5 operator=2 storage=LOCAL
TURN                 # operator A takes a turn
PARTITION 1          # cut off from all others: machine 0
TURN 1               # operator B takes a turn
BURN 4               # machine 4 burns: its node is deleted, and another one comes
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
BREAK 2              # the etcd of member 2 dies, and at each start again
HEAL_ALL             # everybody reaches everybody again
TURN x 4             # operator A takes a turn
WAIT 14              # 14 seconds pass, and no operator looks
TURN x 10            # operator A takes a turn
TURN 1 x 4           # operator B takes a turn
TURN                 # operator A takes a turn
TURN 1 x 3           # operator B takes a turn
