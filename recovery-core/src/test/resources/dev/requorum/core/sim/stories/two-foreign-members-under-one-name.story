# demo-3 was told by demo-3 to undo what it had committed
seed 39085658
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=11 operator=9 storage=LOCAL
CUT 3 11             # machine 3 and the API server do not reach each other
TURN x 3             # operator A takes a turn
FOREIGN 3            # member 3 is started on another cluster's data
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
TURN 1               # operator B takes a turn
FOREIGN 2            # member 2 is started on another cluster's data
FOREIGN 3            # member 3 is started on another cluster's data
TURN x 6             # operator A takes a turn
