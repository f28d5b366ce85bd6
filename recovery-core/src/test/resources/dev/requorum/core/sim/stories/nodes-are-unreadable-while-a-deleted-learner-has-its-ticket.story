# Its node must not count as deleted.
seed 1
setup size=1 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=50 mended=true nodes=3 operator=0 storage=LOCAL
RESIZE 2             # 2 members are asked for
UNTIL_LEARNER        # operator A takes turns until a learner is added
CUT 0 1              # machine 0 and machine 1 do not reach each other
TURN x 5             # operator A takes a turn
CUT 1 11             # machine 1 and the API server do not reach each other
DRAIN 1              # machine 1 is drained: its pods are to run elsewhere
TURN x 3             # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
HIDE 3               # Kubernetes does not tell of its NODES
TURN x 3             # operator A takes a turn
HEAL 0 1             # machine 0 and machine 1 reach each other again
TURN x 9             # operator A takes a turn
