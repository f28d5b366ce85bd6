seed 39
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=3 operator=0 storage=LOCAL
KEEP_LOG             # the owner asks for backups and a continuous log
UNTIL_LOG            # operator A takes turns until the pod of the log follows a member
TURN 1 x 2           # operator B takes a turn
SPLIT 4              # cut off from all others, but not from the API server: machine 2
TURN                 # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
HEAL_ALL             # everybody reaches everybody again
UNTIL 0 8 60         # operator A takes turns until the recovery comes to scaling out, 60 at most
TURN x 9             # operator A takes a turn
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
