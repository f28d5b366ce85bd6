# never ended well, although a voter's data is left: MemberUnreachable: A rebuild could split the cluster, since demo-2 may be alive: it does not answer, but its pod is Ready. Find out what separates the operator from it, and do not delete its node (member 3f02 answers there)
seed 3000661
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=5 mended=true nodes=11 operator=6 storage=LOCAL
BACK_UP              # a backup is taken, if there is a quorum
ASK_RESTORE          # a human asks for the backup that has 0 later ones, and 0 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
TURN x 13            # operator A takes a turn
SCALE 3              # somebody scales the StatefulSet to 3
TURN                 # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
FOREIGN 2            # member 2 is started on another cluster's data
TURN                 # operator A takes a turn
CHOOSE 2             # a human chooses member 2 as the survivor
TURN                 # operator A takes a turn
