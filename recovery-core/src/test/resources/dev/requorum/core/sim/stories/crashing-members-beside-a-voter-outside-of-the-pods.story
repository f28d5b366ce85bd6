# Each start of a crashing member abandoned the rebuild, which used up an attempt.
seed 720009431
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=100 mended=false nodes=3 operator=2 storage=ZONAL
ADD_VOTER 2          # somebody adds a voter elsewhere, which starts once
READ_DISKS           # the operator reads disks, and compares hashes
BACK_UP              # a backup is taken, if there is a quorum
TURN 1               # operator B takes a turn
WIPE                 # machine 0 is off, and its disks are replaced by empty ones
DELETE_NODE 1        # machine 1 is switched off and its node deleted
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
DAMAGE_DATABASE 1    # the database of member 1 is damaged
EMPTY_VOLUME         # the files of member 0 are deleted
UNTIL 0 8 45         # operator A takes turns until the recovery comes to scaling out, 45 at most
POWER_ON             # machine 0 is on and known to Kubernetes
TURN x 57            # operator A takes a turn
