# never ended well: QuorumUndetermined: Not cutting the StatefulSet to demo-1: demo-1: it does not answer, but its pod is Ready. Find out what separates the operator from it, and do not delete its node (member 100 answers there)
seed 11000122
setup size=2 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=5 mended=false nodes=4 operator=0 storage=ZONAL
KEEP_LOG             # the owner asks for backups and a continuous log
UNTIL_LOG            # operator A takes turns until the pod of the log follows a member
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 2             # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN x 32            # operator A takes a turn
SCALE 2              # somebody scales the StatefulSet to 2
