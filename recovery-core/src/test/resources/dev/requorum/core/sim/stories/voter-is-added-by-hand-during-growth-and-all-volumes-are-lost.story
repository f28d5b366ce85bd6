# The voter was recorded although it could never start, and its empty volume held up the backup.
seed 90001754
setup size=2 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=2 operator=0 storage=ZONAL
KEEP_LOG             # the owner asks for backups and a continuous log
UNTIL_LOG            # operator A takes turns until the pod of the log follows a member
ASK_RESTORE          # a human asks for the backup that has 0 later ones, and 0 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
TURN x 5             # operator A takes a turn
REFUSE_PODS          # a quota refuses all new pods
TURN x 10            # operator A takes a turn
INTERRUPT 0 3 66     # operator A will be interrupted: right before the record is stored the connection breaks
DELETE_NODE          # machine 0 is switched off and its node deleted
TURN                 # operator A takes a turn
POWER_ON             # machine 0 is on and known to Kubernetes
TURN                 # operator A takes a turn
INTERRUPT 0 2 228    # operator A will be interrupted: right before the members are asked it is stopped while the other one takes 15 turns
STALE_LOOKS 0 2 2    # the next 2 looks of operator A are 2 s old
ACCEPT_PODS          # the quota is gone
TURN                 # operator A takes a turn
ADD_VOTER            # somebody adds a voter for the next pod
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN x 3             # operator A takes a turn
