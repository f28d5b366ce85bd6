# It shows this mistake: a restore pod that cannot be scheduled counts as under way.
seed -17
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=3 operator=0 storage=ZONAL
BACK_UP              # a backup is taken, if there is a quorum
BACKUPS_IN_ZONE 1    # the backups are on a volume in zone 1
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN                 # operator A takes a turn
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
