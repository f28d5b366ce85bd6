# discarded the volume of demo-0, which had data
seed 42000179
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=5 mended=true nodes=3 operator=2 storage=LOCAL
BACK_UP              # a backup is taken, if there is a quorum
DAMAGE_WAL 1         # the WAL of member 1 is damaged
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN                 # operator A takes a turn
FOREIGN              # member 0 is started on another cluster's data
DAMAGE_DATABASE      # the database of member 0 is damaged
BACKUPS_IN_ZONE 2    # the backups are on a volume in zone 2
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
