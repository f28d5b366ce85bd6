# The record lacks a removal, so two of its four voters are a majority. They are cut off, and deleted by force.
seed 39077420
setup size=4 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=false nodes=6 operator=1 storage=LOCAL
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN 1               # operator B takes a turn
BREAK 3              # the etcd of member 3 dies, and at each start again
TURN 1 x 3           # operator B takes a turn
TURN x 7             # operator A takes a turn
PARTITION 10         # cut off from all others: machine 1, machine 3
MEND 3               # member 3 can start again
DRAIN 1              # machine 1 is drained: its pods are to run elsewhere
DRAIN 3              # machine 3 is drained: its pods are to run elsewhere
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
TURN x 24            # operator A takes a turn
