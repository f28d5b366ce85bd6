# It shows this mistake: a voter that does not answer is taken for lost, although its container runs.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=3 operator=2 storage=LOCAL
BACK_UP              # a backup is taken, if there is a quorum
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
KEEP_VOLUME 1        # the volume of member 1 outlives its claim from now on
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN                 # operator A takes a turn
