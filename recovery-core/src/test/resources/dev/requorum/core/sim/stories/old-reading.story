# It shows this mistake: a reading counts although etcd has run on the volume since.
seed 131
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=5 mended=true nodes=5 operator=4 storage=LOCAL
READ_DISKS           # the operator reads disks, and compares hashes
BACK_UP              # a backup is taken, if there is a quorum
UNTIL 0 1 45         # operator A takes turns until the recovery comes to Fence, 45 at most
WIPE 1               # machine 1 is off, and its disks are replaced by empty ones
WIPE                 # machine 0 is off, and its disks are replaced by empty ones
WIPE 2               # machine 2 is off, and its disks are replaced by empty ones
WIPE 3               # machine 3 is off, and its disks are replaced by empty ones
DAMAGE_DATABASE 4    # the database of member 4 is damaged
TURN x 5             # operator A takes a turn
REPAIR 4             # member 4 gets its whole files back before its next start
BREAK 4              # the etcd of member 4 dies, and at each start again
WAIT 1               # 1 seconds pass, and no operator looks
TURN x 14            # operator A takes a turn
TURN 1 x 42          # operator B takes a turn
