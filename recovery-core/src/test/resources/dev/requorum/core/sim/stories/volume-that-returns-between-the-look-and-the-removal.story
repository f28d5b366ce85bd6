# The removal was decided on the look of an earlier turn.
seed 1
setup size=1 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=9 storage=LOCAL
TURN x 3             # operator A takes a turn
RESIZE 3             # 3 members are asked for
TURN x 10            # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN                 # operator A takes a turn
BRING_BACK           # the disk that member 0 had is found, and has a volume and a claim again
