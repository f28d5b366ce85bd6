# The learner could join the former demo-0, and the two would be a majority.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=50 mended=true nodes=11 operator=9 storage=NETWORK
TURN x 2             # operator A takes a turn
PARTITION 1          # cut off from all others: machine 0
DRAIN                # machine 0 is drained: its pods are to run elsewhere
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 8             # operator A takes a turn
HEAL 0 4             # machine 0 and machine 4 reach each other again
CUT 4 2              # machine 4 and machine 2 do not reach each other
CUT 4 3              # machine 4 and machine 3 do not reach each other
DRAIN 1              # machine 1 is drained: its pods are to run elsewhere
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN x 9             # operator A takes a turn
