# It shows this mistake: a pod that runs on a new volume is taken for a member that moved.
seed 77
setup size=2 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=false nodes=3 operator=0 storage=ZONAL
HIDE_FORMER_VOLUMES  # the volume of a deleted claim cannot be found, as if it had been made by hand
BACK_UP              # a backup is taken, if there is a quorum
PARTITION 1          # cut off from all others: machine 0
TURN x 2             # operator A takes a turn
REFUSE_PODS          # a quota refuses all new pods
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 5             # operator A takes a turn
ACCEPT_PODS          # the quota is gone
TURN x 13            # operator A takes a turn
