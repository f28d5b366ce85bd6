# It shows this mistake: the attempt is counted when the rebuild is over.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=3 operator=2 storage=LOCAL
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN                 # operator A takes a turn
