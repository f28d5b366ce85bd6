# A check expected the operator to know of it, but a round of turns reads the manifest once.
seed 58960432
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=40 mended=false nodes=3 operator=1 storage=LOCAL
DRAIN 1              # machine 1 is drained: its pods are to run elsewhere
INTERRUPT 0 3 66     # operator A will be interrupted: right before the record is stored the connection breaks
DELETE_NODE          # machine 0 is switched off and its node deleted
CHOOSE 2             # a human chooses member 2 as the survivor
TURN                 # operator A takes a turn
POWER_ON             # machine 0 is on and known to Kubernetes
STALE_LOOKS 0 2 2    # the next 2 looks of operator A are 2 s old
TURN x 2             # operator A takes a turn
