# told that the new directory of 20260131-120011-0 is lost, but it is whole
seed 58960432
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=40 mended=false nodes=3 operator=1 storage=LOCAL
KEEP_LOG             # the owner asks for backups and a continuous log
UNTIL_LOG            # operator A takes turns until the pod of the log follows a member
ASK_RESTORE          # a human asks for the backup that has 0 later ones, and 0 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
TURN x 5             # operator A takes a turn
REFUSE_PODS          # a quota refuses all new pods
TURN x 8             # operator A takes a turn
SCALE 5              # somebody scales the StatefulSet to 5
TURN x 3             # operator A takes a turn
INTERRUPT 0 3 66     # operator A will be interrupted: right before the record is stored the connection breaks
DELETE_NODE          # machine 0 is switched off and its node deleted
CHOOSE 2             # a human chooses member 2 as the survivor
TURN                 # operator A takes a turn
POWER_ON             # machine 0 is on and known to Kubernetes
STALE_LOOKS 0 2 2    # the next 2 looks of operator A are 2 s old
TURN                 # operator A takes a turn
INTERRUPT 0 2 228    # operator A will be interrupted: right before the members are asked it is stopped while the other one takes 15 turns
TURN                 # operator A takes a turn
