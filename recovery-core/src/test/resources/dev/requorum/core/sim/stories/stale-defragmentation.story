# It shows this mistake: an operator that stood still defragments a member without asking the others again.
seed 315
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=5 mended=true nodes=11 operator=4 storage=NETWORK
TURN 1 x 3           # operator B takes a turn
FRAGMENT             # the databases have much free space
INTERRUPT 0 2 229    # operator A will be interrupted: right after the members are asked it is stopped while the other one takes 15 turns
TURN                 # operator A takes a turn
