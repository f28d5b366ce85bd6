# Only the fenced members knew that the survivor was promoted, so the rebuild never stopped it.
seed 810001398
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=40 mended=false nodes=3 operator=2 storage=LOCAL
READ_DISKS           # the operator reads disks, and compares hashes
TURN x 2             # operator A takes a turn
BURN 1               # machine 1 burns: its node is deleted, and another one comes
LOSE_VOLUME 4        # pod and claim of member 4 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN                 # operator A takes a turn
TURN 1 x 17          # operator B takes a turn
KILL_RESTORES 2      # the next 2 restores are killed in the middle
TURN 1 x 11          # operator B takes a turn
INTERRUPT 1 3 20     # operator B will be interrupted: right before the record is stored it is stopped while the other one takes 2 turns
TURN 1 x 2           # operator B takes a turn
TURN x 79            # operator A takes a turn
DAMAGE_WAL 4         # the WAL of member 4 is damaged
DAMAGE_WAL 3         # the WAL of member 3 is damaged
BREAK 1              # the etcd of member 1 dies, and at each start again
TURN x 5             # operator A takes a turn
CHOOSE 4             # a human chooses member 4 as the survivor
TURN x 4             # operator A takes a turn
