# demo-0 is back under its old id with an empty disk
seed 58968426
setup size=4 strategy=FORCE_NEW_CLUSTER mode=APPROVE openEarly=false busy=100 mended=false nodes=3 operator=0 storage=LOCAL
TURN 1               # operator B takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 26            # operator A takes a turn
PARTITION 1          # cut off from all others: machine 0
EMPTY_VOLUME         # the files of member 0 are deleted
TURN x 5             # operator A takes a turn
