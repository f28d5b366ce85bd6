seed 739
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=7 operator=6 storage=ZONAL
DOOM_VOLUME 4        # somebody deletes the claim of member 4, which is in use
TURN                 # operator A takes a turn
SPLIT 2              # cut off from all others, but not from the API server: machine 1
TURN                 # operator A takes a turn
BREAK 2              # the etcd of member 2 dies, and at each start again
BREAK                # the etcd of member 0 dies, and at each start again
BURN 4               # machine 4 burns: its node is deleted, and another one comes
TURN x 4             # operator A takes a turn
TURN 1 x 3           # operator B takes a turn
TURN x 23            # operator A takes a turn
