# discarded the volume of demo-1 while nobody leads
seed 2022085
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=40 mended=false nodes=5 operator=4 storage=ZONAL
BACK_UP              # a backup is taken, if there is a quorum
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
GRACE 5              # the grace period is 5 s
TURN x 6             # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 23            # operator A takes a turn
KILL                 # the etcd of member 0 is killed
SCALE 1              # somebody scales the StatefulSet to 1
TURN x 7             # operator A takes a turn
DAMAGE_WAL           # the WAL of member 0 is damaged
