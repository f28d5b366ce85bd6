# The wait for its node ended at once, and a learner joined the former member.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=7 storage=NETWORK
KEEP_LOG             # the owner asks for backups and a continuous log
UNTIL_LOG            # operator A takes turns until the pod of the log follows a member
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
WAIT 2               # 2 seconds pass, and no operator looks
TURN x 12            # operator A takes a turn
CUT_ONE_WAY 11 1     # the API server does not reach machine 1
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
DRAIN 1              # machine 1 is drained: its pods are to run elsewhere
TURN x 14            # operator A takes a turn
CLOCK 0 51           # the clock of operator A jumps by 51 seconds
TURN x 18            # operator A takes a turn
