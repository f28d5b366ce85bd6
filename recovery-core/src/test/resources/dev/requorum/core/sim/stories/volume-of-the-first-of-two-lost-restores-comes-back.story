# The record knew only the second volume, so a rebuild from former data asked nobody.
seed 2023237
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=3 operator=2 storage=NETWORK
BACK_UP              # a backup is taken, if there is a quorum
ASK_RESTORE          # a human asks for the backup that has 0 later ones, and 0 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
TURN x 4             # operator A takes a turn
WAIT 11              # 11 seconds pass, and no operator looks
TURN x 5             # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
SCALE 3              # somebody scales the StatefulSet to 3
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 16            # operator A takes a turn
WAIT 15              # 15 seconds pass, and no operator looks
TURN x 2             # operator A takes a turn
WAIT 6               # 6 seconds pass, and no operator looks
TURN x 15            # operator A takes a turn
DRAIN                # machine 0 is drained: its pods are to run elsewhere
WAIT 3               # 3 seconds pass, and no operator looks
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 15            # operator A takes a turn
INTERRUPT 0 1 404    # operator A will be interrupted: right before Kubernetes is looked at it is stopped while the other one takes 26 turns
TURN x 2             # operator A takes a turn
BRING_BACK_LATE      # the disk that member 0 lost before a rebuild is found, and has a claim again
TURN x 2             # operator A takes a turn
INTERRUPT 0 1 389    # operator A will be interrupted: right after Kubernetes is looked at it is stopped while the other one takes 25 turns
TURN                 # operator A takes a turn
BRING_BACK 1         # the disk that member 1 had is found, and has a volume and a claim again
UNTIL 0 5 45         # operator A takes turns until the recovery comes to Verify, 45 at most
