# The cluster started on one volume, and the report said what the pod had restored on another.
seed 16000808
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=7 operator=1 storage=NETWORK
LIMIT_RESTORES 7     # a quota refuses restore pods with the parts 7 (1 top-up, 2 draining, 4 sessions)
READ_DISKS           # the operator reads disks, and compares hashes
KEEP_LOG             # the owner asks for backups and a continuous log
TURN x 2             # operator A takes a turn
SPLIT 8              # cut off from all others, but not from the API server: machine 3
TURN x 3             # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
LOSE_VOLUME 4        # pod and claim of member 4 are deleted by force
HEAL_ALL             # everybody reaches everybody again
UNTIL 0 6 60         # operator A takes turns until the recovery comes to Disarm, 60 at most
DAMAGE_WAL 3         # the WAL of member 3 is damaged
UNTIL 0 8 60         # operator A takes turns until the recovery comes to scaling out, 60 at most
TURN x 6             # operator A takes a turn
OUT_OF_SERVICE 1     # machine 1 is switched off and tainted out-of-service
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
PARTITION 4          # cut off from all others: machine 2
TURN x 2             # operator A takes a turn
LIMIT_RESTORES 2     # a quota refuses restore pods with the parts 2 (1 top-up, 2 draining, 4 sessions)
TURN x 18            # operator A takes a turn
HEAL_ALL             # everybody reaches everybody again
TURN x 16            # operator A takes a turn
LOSE_SEGMENT 2       # the revision of the log that has 2 later ones is deleted
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
DRAIN                # machine 0 is drained: its pods are to run elsewhere
WAIT 3               # 3 seconds pass, and no operator looks
TURN                 # operator A takes a turn
WAIT 2               # 2 seconds pass, and no operator looks
BRING_BACK_LATE      # the disk that member 0 lost before a rebuild is found, and has a claim again
TURN                 # operator A takes a turn
APPROVE              # a human approves the plan
TURN                 # operator A takes a turn
