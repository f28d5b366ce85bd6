# The record had it as a learner, so the rebuild did not wait for its node, and two clusters took writes.
seed 5
setup size=1 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=true nodes=11 operator=7 storage=NETWORK
BACK_UP              # a backup is taken, if there is a quorum
RESIZE 2             # 2 members are asked for
UNTIL_LEARNER        # operator A takes turns until a learner is added
TURN x 7             # operator A takes a turn
WAIT 20              # 20 seconds pass, and no operator looks
KILL                 # the etcd of member 0 is killed
WAIT 20              # 20 seconds pass, and no operator looks
KILL                 # the etcd of member 0 is killed
WAIT 20              # 20 seconds pass, and no operator looks
REMOVE_MEMBER        # somebody removes member 0, if it follows
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
BREAK 1              # the etcd of member 1 dies, and at each start again
TURN x 13            # operator A takes a turn
PARTITION 2          # cut off from all others: machine 1
MEND 1               # member 1 can start again
DRAIN 1              # machine 1 is drained: its pods are to run elsewhere
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN x 20            # operator A takes a turn
