# never ended well: NoSurvivor: demo-1 was chosen as the survivor, but is no voter with data that is known to be usable. Choose another one, or take the choice back
seed 38688577
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=5 mended=true nodes=3 operator=2 storage=ZONAL
READ_DISKS           # the operator reads disks, and compares hashes
BREAK 2              # the etcd of member 2 dies, and at each start again
KILL_RESTORES 2      # the next 2 restores are killed in the middle
TURN x 5             # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 20            # operator A takes a turn
TURN 1               # operator B takes a turn
TURN x 3             # operator A takes a turn
TURN 1 x 3           # operator B takes a turn
TURN x 16            # operator A takes a turn
DAMAGE_DATABASE 1    # the database of member 1 is damaged
