# demo-2 started an empty cluster beside the one there was
seed 9000000
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=5 mended=true nodes=3 operator=0 storage=LOCAL
READ_DISKS           # the operator reads disks, and compares hashes
BACK_UP              # a backup is taken, if there is a quorum
DRAIN                # machine 0 is drained: its pods are to run elsewhere
ASK_RESTORE          # a human asks for the backup that has 0 later ones, and 0 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
TURN x 17            # operator A takes a turn
WAIT 13              # 13 seconds pass, and no operator looks
TURN x 4             # operator A takes a turn
DELETE_NODE          # machine 0 is switched off and its node deleted
TURN 1               # operator B takes a turn
TURN x 2             # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
CHOOSE 2             # a human chooses member 2 as the survivor
TURN x 26            # operator A takes a turn
SCALE 3              # somebody scales the StatefulSet to 3
TURN                 # operator A takes a turn
POWER_ON             # machine 0 is on and known to Kubernetes
TURN x 2             # operator A takes a turn
WIPE 2               # machine 2 is off, and its disks are replaced by empty ones
