seed 573
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=7 operator=4 storage=LOCAL
BACK_UP              # a backup is taken, if there is a quorum
TURN                 # operator A takes a turn
DRAIN 4              # machine 4 is drained: its pods are to run elsewhere
DRAIN 1              # machine 1 is drained: its pods are to run elsewhere
DRAIN 3              # machine 3 is drained: its pods are to run elsewhere
WAIT 5               # 5 seconds pass, and no operator looks
TURN x 12            # operator A takes a turn
TURN 1 x 5           # operator B takes a turn
TURN x 3             # operator A takes a turn
TURN 1               # operator B takes a turn
TURN x 13            # operator A takes a turn
TURN 1 x 5           # operator B takes a turn
TURN x 2             # operator A takes a turn
WAIT 11              # 11 seconds pass, and no operator looks
TURN x 2             # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
