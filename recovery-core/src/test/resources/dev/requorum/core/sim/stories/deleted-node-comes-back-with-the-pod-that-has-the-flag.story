# demo-0 was forced on its original data
seed 1
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=9 storage=LOCAL
READ_DISKS           # the operator reads disks, and compares hashes
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 42            # operator A takes a turn
DAMAGE_DATABASE      # the database of member 0 is damaged
TURN                 # operator A takes a turn
INTERRUPT 1 2 54     # operator B will be interrupted: right before the members are asked it is stopped for 4 seconds
TURN 1               # operator B takes a turn
TURN x 2             # operator A takes a turn
TURN 1 x 3           # operator B takes a turn
TURN x 2             # operator A takes a turn
TURN 1 x 6           # operator B takes a turn
TURN x 3             # operator A takes a turn
TURN 1 x 4           # operator B takes a turn
DOOM_VOLUME          # somebody deletes the claim of member 0, which is in use
TURN                 # operator A takes a turn
DELETE_NODE          # machine 0 is switched off and its node deleted
TURN                 # operator A takes a turn
