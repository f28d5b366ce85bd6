# cut the StatefulSet to [0, 0) although etcd or Kubernetes spoke for a majority that may be alive
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=9 storage=LOCAL
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 14            # operator A takes a turn
INTERRUPT 0 4        # operator A will be interrupted: right before it acts it dies
BRING_BACK 2         # the disk that member 2 had is found, and has a volume and a claim again
TURN                 # operator A takes a turn
PARTITION 4          # cut off from all others: machine 2
TURN x 2             # operator A takes a turn
TURN 1 x 6           # operator B takes a turn
OUT_OF_SERVICE 2     # machine 2 is switched off and tainted out-of-service
UNTIL 0 0 45         # operator A takes turns until the recovery comes to Abandon, 45 at most
