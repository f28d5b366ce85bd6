seed 142
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=5 operator=0 storage=LOCAL
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN x 4             # operator A takes a turn
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
