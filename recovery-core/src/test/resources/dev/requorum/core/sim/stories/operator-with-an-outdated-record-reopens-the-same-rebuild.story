# turned to other data although life 1 (rebuilt from demo-0) is back
seed 20121
setup size=2 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=3 operator=1 storage=NETWORK
READ_DISKS           # the operator reads disks, and compares hashes
BACK_UP              # a backup is taken, if there is a quorum
INTERRUPT 0 4 18     # operator A will be interrupted: right before it acts the connection breaks
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN x 9             # operator A takes a turn
TURN 1 x 8           # operator B takes a turn
TURN x 20            # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 3             # operator A takes a turn
BRING_BACK 1         # the disk that member 1 had is found, and has a volume and a claim again
TURN x 19            # operator A takes a turn
REFUSE_PODS          # a quota refuses all new pods
UNTIL 0 7 60         # operator A takes turns until the recovery comes to VerifyAgain, 60 at most
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN x 2             # operator A takes a turn
BRING_BACK 1         # the disk that member 1 had is found, and has a volume and a claim again
BRING_BACK           # the disk that member 0 had is found, and has a volume and a claim again
INTERRUPT 0 1 212    # operator A will be interrupted: right before Kubernetes is looked at it is stopped while the other one takes 14 turns
TURN                 # operator A takes a turn
