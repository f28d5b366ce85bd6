# It shows this mistake: a rebuild tries a damaged backup for ever, although an earlier one is sound.
seed 6
setup size=5 strategy=FORCE_NEW_CLUSTER mode=APPROVE openEarly=true busy=5 mended=true nodes=5 operator=0 storage=NETWORK
KEEP_LOG             # the owner asks for backups and a continuous log
TURN x 2             # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
LOSE_VOLUME 4        # pod and claim of member 4 are deleted by force
TURN 1 x 2           # operator B takes a turn
LOSE_BUCKET          # the bucket is deleted
