# cut the StatefulSet to [2, 3) while a majority was alive
seed 52000928
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=5 operator=4 storage=NETWORK
BREAK 1              # the etcd of member 1 dies, and at each start again
BREAK 4              # the etcd of member 4 dies, and at each start again
BREAK                # the etcd of member 0 dies, and at each start again
UNTIL 0 1 45         # operator A takes turns until the recovery comes to Fence, 45 at most
PARTITION 27         # cut off from all others: machine 0, machine 1, machine 3, machine 4
TURN x 7             # operator A takes a turn
STALE_LOOKS 0 3 1    # the next 1 looks of operator A are 3 s old
INTERRUPT 0 0 87     # operator A will be interrupted: right after the record is loaded it is stopped for 6 seconds
TURN x 10            # operator A takes a turn
HEAL_ALL             # everybody reaches everybody again
OUT_OF_SERVICE 4     # machine 4 is switched off and tainted out-of-service
TURN                 # operator A takes a turn
PARTITION 7          # cut off from all others: machine 0, machine 1, machine 2
MEND 4               # member 4 can start again
DRAIN 1              # machine 1 is drained: its pods are to run elsewhere
DRAIN 2              # machine 2 is drained: its pods are to run elsewhere
WAIT 2               # 2 seconds pass, and no operator looks
TURN                 # operator A takes a turn
