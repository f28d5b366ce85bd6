# life 3 (rebuilt from demo-2) begins at a revision that clients have seen
seed 9000000
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=5 mended=true nodes=3 operator=0 storage=LOCAL
BACK_UP              # a backup is taken, if there is a quorum
DRAIN                # machine 0 is drained: its pods are to run elsewhere
ASK_RESTORE          # a human asks for the backup that has 0 later ones, and 0 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
TURN x 17            # operator A takes a turn
WAIT 13              # 13 seconds pass, and no operator looks
TURN x 4             # operator A takes a turn
TURN 1               # operator B takes a turn
TURN x 2             # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
CHOOSE 2             # a human chooses member 2 as the survivor
TURN x 51            # operator A takes a turn
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
