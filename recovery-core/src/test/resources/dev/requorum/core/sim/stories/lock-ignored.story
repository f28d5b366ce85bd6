# It shows this mistake: a conflict on the record is taken for success.
seed 134
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=5 mended=true nodes=3 operator=1 storage=NETWORK
PARTITION 3          # cut off from all others: machine 0, machine 1
UNTIL 0 6 45         # operator A takes turns until the recovery comes to Disarm, 45 at most
INTERRUPT 0 1 5      # operator A will be interrupted: right after Kubernetes is looked at it is stopped while the other one takes 1 turns
HANG 2               # the etcd of member 2 stands still
HEAL_ALL             # everybody reaches everybody again
TURN x 2             # operator A takes a turn
