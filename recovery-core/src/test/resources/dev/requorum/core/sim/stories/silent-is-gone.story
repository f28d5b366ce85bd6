# It shows this mistake: a node that fell silent is taken for dead.
seed 2
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=5 mended=true nodes=3 operator=2 storage=NETWORK
PARTITION 6          # cut off from all others: machine 1, machine 2
UNTIL 0 5 45         # operator A takes turns until the recovery comes to Verify, 45 at most
