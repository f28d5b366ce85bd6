seed 28
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=40 mended=true nodes=3 operator=0 storage=ZONAL
SCHEDULE_BACKUPS     # the owner asks for backups on schedule
TURN x 3             # operator A takes a turn
LOSE_BUCKET          # the bucket is deleted
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
LOSE_VOLUME 4        # pod and claim of member 4 are deleted by force
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
