# The approval of a plan does not give up a volume that the plan does not name.
seed 347
setup size=3 strategy=RESTORE mode=APPROVE openEarly=false busy=40 mended=false nodes=5 operator=3 storage=LOCAL
READ_DISKS           # the operator reads disks, and compares hashes
BACK_UP              # a backup is taken, if there is a quorum
DAMAGE_DATABASE 2    # the database of member 2 is damaged
TURN x 5             # operator A takes a turn
TURN x 3             # operator A takes a turn
APPROVE_ASKED        # a human approves what the operator asks for
TURN x 5             # operator A takes a turn
TURN 1 x 10          # operator B takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN                 # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
