# never ended well: SurvivorNotHealthy: Not stopping demo-0: member f00 of cluster f0 answers in its place
seed 248360041
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=100 mended=false nodes=11 operator=9 storage=ZONAL
READ_DISKS           # the operator reads disks, and compares hashes
INTERRUPT 1 3 87     # operator B will be interrupted: right after the record is stored it is stopped for 6 seconds
BREAK                # the etcd of member 0 dies, and at each start again
BREAK 1              # the etcd of member 1 dies, and at each start again
TURN x 8             # operator A takes a turn
TURN 1 x 4           # operator B takes a turn
PARTITION 4          # cut off from all others: machine 2
TURN 1 x 4           # operator B takes a turn
TURN x 34            # operator A takes a turn
DOOM_VOLUME 1        # somebody deletes the claim of member 1, which is in use
TURN x 8             # operator A takes a turn
FOREIGN              # member 0 is started on another cluster's data
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 6             # operator A takes a turn
