seed 171565458
setup size=1 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=40 mended=true nodes=11 operator=10 storage=LOCAL
BACK_UP              # a backup is taken, if there is a quorum
TURN x 3             # operator A takes a turn
BACK_UP              # a backup is taken, if there is a quorum
ASK_RESTORE 1 7      # a human asks for the backup that has 1 later ones, and 7 revisions of its log
TURN x 2             # operator A takes a turn
APPROVE_RESTORE      # a human approves the last request to go back
UNTIL 0 0 30         # operator A takes turns until the recovery comes to Abandon, 30 at most
TURN                 # operator A takes a turn
FOREIGN              # member 0 is started on another cluster's data
DOOM_VOLUME          # somebody deletes the claim of member 0, which is in use
DELETE_POD           # the pod of member 0 is deleted
