# The restore of a database that was damaged after the plan was tried for ever.
seed 24621
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=1 storage=LOCAL
READ_DISKS           # the operator reads disks, and compares hashes
BREAK                # the etcd of member 0 dies, and at each start again
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN 1 x 8           # operator B takes a turn
TURN x 4             # operator A takes a turn
DAMAGE_DATABASE      # the database of member 0 is damaged
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN x 8             # operator A takes a turn
