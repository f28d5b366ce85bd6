# never ended well: MemberUnreachable: A rebuild could split the cluster, since demo-1 may be alive: it does not answer, but its pod is Ready. Find out what separates the operator from it, and do not delete its node (member f01 answers there)
seed 12005284
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=40 mended=false nodes=3 operator=0 storage=NETWORK
BACK_UP              # a backup is taken, if there is a quorum
ASK_RESTORE          # a human asks for the backup that has 0 later ones, and 0 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
TURN x 13            # operator A takes a turn
SCALE 3              # somebody scales the StatefulSet to 3
KEEP_VOLUME 2        # the volume of member 2 outlives its claim from now on
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN                 # operator A takes a turn
PARTITION 7          # cut off from all others: machine 0, machine 1, machine 2
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 2             # operator A takes a turn
FOREIGN 1            # member 1 is started on another cluster's data
TURN x 17            # operator A takes a turn
