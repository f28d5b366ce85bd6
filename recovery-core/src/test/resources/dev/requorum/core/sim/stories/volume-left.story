# It shows this mistake: a backup is restored although a member's volume is left, which has later writes.
seed 21
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=5 mended=true nodes=5 operator=0 storage=NETWORK
TURN x 3             # operator A takes a turn
TURN 1 x 6           # operator B takes a turn
BACK_UP              # a backup is taken, if there is a quorum
TURN x 5             # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
KEEP_VOLUME 4        # the volume of member 4 outlives its claim from now on
LOSE_VOLUME 4        # pod and claim of member 4 are deleted by force
TURN                 # operator A takes a turn
