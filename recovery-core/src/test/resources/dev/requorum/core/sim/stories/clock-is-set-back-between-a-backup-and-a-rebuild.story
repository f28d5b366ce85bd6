# The backup seemed newer than the kept directories, and was restored beside them unasked.
seed 64009075
setup size=4 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=4 operator=2 storage=LOCAL
READ_DISKS           # the operator reads disks, and compares hashes
BACK_UP              # a backup is taken, if there is a quorum
TURN                 # operator A takes a turn
DAMAGE_DATABASE      # the database of member 0 is damaged
DAMAGE_DATABASE 1    # the database of member 1 is damaged
TURN x 5             # operator A takes a turn
CLOCK 0 -50          # the clock of operator A jumps by -50 seconds
TURN x 14            # operator A takes a turn
UNTIL 0 1 45         # operator A takes turns until the recovery comes to Fence, 45 at most
PARTITION 6          # cut off from all others: machine 1, machine 2
DAMAGE_DATABASE      # the database of member 0 is damaged
DAMAGE_DATABASE 1    # the database of member 1 is damaged
DAMAGE_DATABASE 2    # the database of member 2 is damaged
DAMAGE_DATABASE 3    # the database of member 3 is damaged
TURN x 5             # operator A takes a turn
