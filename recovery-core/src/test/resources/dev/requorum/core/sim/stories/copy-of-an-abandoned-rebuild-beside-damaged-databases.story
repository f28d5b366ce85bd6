# An abandoned rebuild had left a whole copy on the volume, and the backup was restored unasked.
seed 167715257
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=3 operator=0 storage=LOCAL
READ_DISKS           # the operator reads disks, and compares hashes
BACK_UP              # a backup is taken, if there is a quorum
TURN 1               # operator B takes a turn
DRAIN 1              # machine 1 is drained: its pods are to run elsewhere
TURN 1 x 2           # operator B takes a turn
DELETE_NODE          # machine 0 is switched off and its node deleted
TURN x 16            # operator A takes a turn
LOSE_VOLUME 4        # pod and claim of member 4 are deleted by force
TURN x 5             # operator A takes a turn
TURN 1 x 3           # operator B takes a turn
TURN x 16            # operator A takes a turn
DAMAGE_DATABASE 2    # the database of member 2 is damaged
DAMAGE_DATABASE      # the database of member 0 is damaged
DAMAGE_DATABASE 3    # the database of member 3 is damaged
DAMAGE_DATABASE 1    # the database of member 1 is damaged
