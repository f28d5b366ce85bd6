# restored demo-1 although demo-2 can run
seed 5088618
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=5 operator=1 storage=NETWORK
DRAIN 1              # machine 1 is drained: its pods are to run elsewhere
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN                 # operator A takes a turn
FORCE_DELETE_POD 2   # the pod of member 2 is deleted by force
PARTITION 4          # cut off from all others: machine 2
TURN                 # operator A takes a turn
HEAL_ALL             # everybody reaches everybody again
BREAK 2              # the etcd of member 2 dies, and at each start again
TURN                 # operator A takes a turn
PARTITION 8          # cut off from all others: machine 3
DRAIN 3              # machine 3 is drained: its pods are to run elsewhere
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
INTERRUPT 0 3 244    # operator A will be interrupted: right before the record is stored it is stopped while the other one takes 16 turns
TURN                 # operator A takes a turn
