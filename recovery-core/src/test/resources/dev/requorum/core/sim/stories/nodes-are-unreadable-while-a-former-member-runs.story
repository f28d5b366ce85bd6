# demo-2 is back under its old id with an empty disk
seed -35006989
setup size=4 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=2 storage=NETWORK
KEEP_LOG             # the owner asks for backups and a continuous log
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
UNTIL 0 8 60         # operator A takes turns until the recovery comes to scaling out, 60 at most
TURN x 17            # operator A takes a turn
SPLIT 2              # cut off from all others, but not from the API server: machine 1
TURN                 # operator A takes a turn
WRITE                # a client writes
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
HEAL_ALL             # everybody reaches everybody again
TURN x 7             # operator A takes a turn
TURN 1               # operator B takes a turn
CUT_ONE_WAY 11 2     # the API server does not reach machine 2
TURN x 3             # operator A takes a turn
TURN                 # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
UNTIL 0 8 30         # operator A takes turns until the recovery comes to scaling out, 30 at most
UNTIL 0 4 60         # operator A takes turns until the recovery comes to Adopt, 60 at most
HIDE 3               # Kubernetes does not tell of its NODES
TURN x 4             # operator A takes a turn
