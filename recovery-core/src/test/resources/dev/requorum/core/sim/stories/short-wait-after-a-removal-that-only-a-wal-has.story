# The shorter grace period applied, although the members that were down were a majority by their own WAL.
seed 720021722
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=3 operator=0 storage=LOCAL
READ_DISKS           # the operator reads disks, and compares hashes
TURN x 5             # operator A takes a turn
BREAK 1              # the etcd of member 1 dies, and at each start again
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN                 # operator A takes a turn
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
TURN                 # operator A takes a turn
BREAK 4              # the etcd of member 4 dies, and at each start again
TURN x 16            # operator A takes a turn
DELETE_NODE 2        # machine 2 is switched off and its node deleted
TURN                 # operator A takes a turn
