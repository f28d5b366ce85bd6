seed 217702643
setup size=2 strategy=FORCE_NEW_CLUSTER mode=APPROVE openEarly=true busy=5 mended=true nodes=3 operator=0 storage=NETWORK
KEEP_LOG             # the owner asks for backups and a continuous log
UNTIL_LOG            # operator A takes turns until the pod of the log follows a member
TURN 1 x 4           # operator B takes a turn
CUT_ONE_WAY 1 11     # machine 1 does not reach the API server
TURN x 3             # operator A takes a turn
HIDE 3               # Kubernetes does not tell of its NODES
TURN x 22            # operator A takes a turn
