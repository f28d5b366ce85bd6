# A check expected the mark on the new, empty claim.
seed 17008688
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=11 operator=4 storage=NETWORK
BACK_UP              # a backup is taken, if there is a quorum
ASK_RESTORE          # a human asks for the backup that has 0 later ones, and 0 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
UNTIL 0 4 30         # operator A takes turns until the recovery comes to Adopt, 30 at most
SCALE 3              # somebody scales the StatefulSet to 3
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 2             # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
INTERRUPT 0 1 421    # operator A will be interrupted: right after Kubernetes is looked at it is stopped while the other one takes 27 turns
TURN                 # operator A takes a turn
BRING_BACK           # the disk that member 0 had is found, and has a volume and a claim again
TURN x 5             # operator A takes a turn
APPROVE_ASKED        # a human approves what the operator asks for
TURN x 2             # operator A takes a turn
SCALE 3              # somebody scales the StatefulSet to 3
WAIT 4               # 4 seconds pass, and no operator looks
TURN x 3             # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
WAIT 10              # 10 seconds pass, and no operator looks
