# It shows this mistake: a top-up that fails is tried again and again.
seed 47
setup size=3 strategy=RESTORE mode=APPROVE openEarly=true busy=40 mended=false nodes=11 operator=6 storage=NETWORK
KEEP_LOG             # the owner asks for backups and a continuous log
UNTIL_LOG            # operator A takes turns until the pod of the log follows a member
SPLIT 4              # cut off from all others, but not from the API server: machine 2
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN                 # operator A takes a turn
CRASH_TOP_UPS        # each container that tops up crashes
