# It shows this mistake: a requested restore whose member is lost counts as called off.
seed 555
setup size=1 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=3 operator=0 storage=LOCAL
BACK_UP              # a backup is taken, if there is a quorum
TURN                 # operator A takes a turn
BACK_UP              # a backup is taken, if there is a quorum
ASK_RESTORE 1 3      # a human asks for the backup that has 1 later ones, and 3 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
UNTIL 0 5 30         # operator A takes turns until the recovery comes to Verify, 30 at most
HIDE 1               # Kubernetes does not tell of its PODS
TURN                 # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
