# never ended well: RestoreFailed: All 50 tries to make a new directory failed: OOMKilled. Correct that, and delete pod demo-restore
seed 136327270
setup size=2 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=40 mended=true nodes=2 operator=0 storage=NETWORK
TURN                 # operator A takes a turn
KEEP_LOG             # the owner asks for backups and a continuous log
BACK_UP              # a backup is taken, if there is a quorum
TURN                 # operator A takes a turn
ISOLATE 3            # cut off with their machines: the members [0, 1]
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN x 8             # operator A takes a turn
FAIL_REPLAYS         # each replay of a log onto a backup fails
