# demo-2 and demo-4 are survivors of one incident
seed 16014143
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=3 operator=2 storage=LOCAL
READ_DISKS           # the operator reads disks, and compares hashes
BACK_UP              # a backup is taken, if there is a quorum
DRAIN                # machine 0 is drained: its pods are to run elsewhere
ASK_RESTORE          # a human asks for the backup that has 0 later ones, and 0 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
TURN x 17            # operator A takes a turn
WAIT 13              # 13 seconds pass, and no operator looks
TURN                 # operator A takes a turn
TURN 1               # operator B takes a turn
TURN x 2             # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
CHOOSE 2             # a human chooses member 2 as the survivor
TURN x 41            # operator A takes a turn
HIDE 1               # Kubernetes does not tell of its PODS
SCALE 3              # somebody scales the StatefulSet to 3
TURN                 # operator A takes a turn
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
WAIT 15              # 15 seconds pass, and no operator looks
DOOM_VOLUME 4        # somebody deletes the claim of member 4, which is in use
