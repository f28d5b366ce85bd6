# never ended well: MemberUnhealthy: Waiting for member demo-2: it does not answer, but its pod is Ready. Find out what separates the operator from it, and do not delete its node (member 3f02 answers there)
seed 4000483
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=40 mended=false nodes=3 operator=1 storage=NETWORK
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
TURN x 15            # operator A takes a turn
BRING_BACK           # the disk that member 0 had is found, and has a volume and a claim again
