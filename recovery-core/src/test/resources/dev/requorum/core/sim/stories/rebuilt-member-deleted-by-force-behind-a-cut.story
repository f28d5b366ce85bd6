# A fork: a backup was started before Kubernetes noticed the silent node, on which the rebuilt member served alone.
seed 720017666
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=40 mended=true nodes=5 operator=4 storage=ZONAL
READ_DISKS           # the operator reads disks, and compares hashes
BACK_UP              # a backup is taken, if there is a quorum
TURN                 # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
UNTIL 0 2 45         # operator A takes turns until the recovery comes to Stop, 45 at most
TURN x 19            # operator A takes a turn
EXPIRE               # all certificates expire
TURN x 9             # operator A takes a turn
GRACE 1              # the grace period is 1 s
ISOLATE 6            # cut off with their machines: the members [1, 2]
DRAIN 2              # machine 2 is drained: its pods are to run elsewhere
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 15            # operator A takes a turn
TURN 1 x 2           # operator B takes a turn
TURN x 9             # operator A takes a turn
