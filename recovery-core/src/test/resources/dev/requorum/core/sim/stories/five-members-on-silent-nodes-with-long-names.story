# The message named members and nodes, and was too long.
seed 68012317
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=5 mended=false nodes=5 operator=4 storage=ZONAL
BACK_UP              # a backup is taken, if there is a quorum
BURN                 # machine 0 burns: its node is deleted, and another one comes
BURN 1               # machine 1 burns: its node is deleted, and another one comes
BURN 2               # machine 2 burns: its node is deleted, and another one comes
BURN 3               # machine 3 burns: its node is deleted, and another one comes
BURN 4               # machine 4 burns: its node is deleted, and another one comes
BURN                 # machine 0 burns: its node is deleted, and another one comes
ASK_RESTORE          # a human asks for the backup that has 0 later ones, and 0 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
TURN                 # operator A takes a turn
POWER_ON             # machine 0 is on and known to Kubernetes
POWER_ON 1           # machine 1 is on and known to Kubernetes
POWER_ON 3           # machine 3 is on and known to Kubernetes
POWER_ON 4           # machine 4 is on and known to Kubernetes
WAIT 10              # 10 seconds pass, and no operator looks
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
LOSE_VOLUME 4        # pod and claim of member 4 are deleted by force
TURN x 2             # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 3             # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 30            # operator A takes a turn
INTERRUPT 0 1 228    # operator A will be interrupted: right before Kubernetes is looked at it is stopped while the other one takes 15 turns
TURN                 # operator A takes a turn
INTERRUPT 0 0 37     # operator A will be interrupted: right after the record is loaded it is stopped while the other one takes 3 turns
TURN                 # operator A takes a turn
CUT 1 11             # machine 1 and the API server do not reach each other
CUT 0 11             # machine 0 and the API server do not reach each other
CUT 3 11             # machine 3 and the API server do not reach each other
CUT 4 11             # machine 4 and the API server do not reach each other
WAIT 6               # 6 seconds pass, and no operator looks
TURN x 2             # operator A takes a turn
