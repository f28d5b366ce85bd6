# That voter had the last data, and the operator said that no other voter has its volume.
seed 226411671
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=3 operator=2 storage=ZONAL
READ_DISKS           # the operator reads disks, and compares hashes
DELETE_NODE 1        # machine 1 is switched off and its node deleted
TURN                 # operator A takes a turn
BREAK 2              # the etcd of member 2 dies, and at each start again
TURN x 3             # operator A takes a turn
TURN 1 x 5           # operator B takes a turn
TURN                 # operator A takes a turn
TURN 1 x 10          # operator B takes a turn
DOOM_VOLUME 1        # somebody deletes the claim of member 1, which is in use
TURN 1 x 12          # operator B takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
BURN 1               # machine 1 burns: its node is deleted, and another one comes
TURN                 # operator A takes a turn
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
