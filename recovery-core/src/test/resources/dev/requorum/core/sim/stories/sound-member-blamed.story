# It shows this mistake: the members that agree are named as corrupt.
seed 66
setup size=4 strategy=RESTORE mode=APPROVE openEarly=true busy=40 mended=true nodes=6 operator=2 storage=NETWORK
CORRUPT 2            # member 2 reports that its data is corrupt
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN                 # operator A takes a turn
