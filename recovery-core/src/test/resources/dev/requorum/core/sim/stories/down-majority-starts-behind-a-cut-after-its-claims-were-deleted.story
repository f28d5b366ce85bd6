# two clusters take writes
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=50 mended=true nodes=11 operator=9 storage=LOCAL
BREAK 1              # the etcd of member 1 dies, and at each start again
BREAK 2              # the etcd of member 2 dies, and at each start again
TURN x 14            # operator A takes a turn
PARTITION 6          # cut off from all others: machine 1, machine 2
MEND 1               # member 1 can start again
MEND 2               # member 2 can start again
DRAIN 1              # machine 1 is drained: its pods are to run elsewhere
DRAIN 2              # machine 2 is drained: its pods are to run elsewhere
WAIT                 # 0 seconds pass, and no operator looks
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
WAIT                 # 0 seconds pass, and no operator looks
TURN x 60            # operator A takes a turn
