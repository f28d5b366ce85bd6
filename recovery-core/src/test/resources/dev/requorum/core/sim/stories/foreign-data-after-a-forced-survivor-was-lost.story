# It shows this mistake: a backup is advised while another voter may be alive.
seed 217706858
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=6 storage=ZONAL
BREAK 4              # the etcd of member 4 dies, and at each start again
DAMAGE_DATABASE 1    # the database of member 1 is damaged
DAMAGE_DATABASE 2    # the database of member 2 is damaged
UNTIL 1 2 45         # operator B takes turns until the recovery comes to Stop, 45 at most
TURN 1 x 20          # operator B takes a turn
HIDE                 # Kubernetes does not tell of its STATEFUL_SET
SCALE 5              # somebody scales the StatefulSet to 5
BACK_UP              # a backup is taken, if there is a quorum
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
LOSE_VOLUME 4        # pod and claim of member 4 are deleted by force
TURN x 2             # operator A takes a turn
TURN 1               # operator B takes a turn
FOREIGN 3            # member 3 is started on another cluster's data
TURN 1 x 4           # operator B takes a turn
