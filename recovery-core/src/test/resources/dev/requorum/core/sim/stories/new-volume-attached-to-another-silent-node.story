# The new, empty volume was attached to another silent node, and the record forgot the node on which the member lived on.
seed 104169399
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=3 operator=1 storage=NETWORK
HIDE_FORMER_VOLUMES  # the volume of a deleted claim cannot be found, as if it had been made by hand
READ_DISKS           # the operator reads disks, and compares hashes
BACK_UP              # a backup is taken, if there is a quorum
PARTITION 5          # cut off from all others: machine 0, machine 2
TURN x 10            # operator A takes a turn
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN                 # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 46            # operator A takes a turn
OUT_OF_SERVICE 1     # machine 1 is switched off and tainted out-of-service
TURN 1 x 4           # operator B takes a turn
TURN x 9             # operator A takes a turn
POWER_ON 1           # machine 1 is on and known to Kubernetes
TURN x 18            # operator A takes a turn
TURN 1 x 2           # operator B takes a turn
