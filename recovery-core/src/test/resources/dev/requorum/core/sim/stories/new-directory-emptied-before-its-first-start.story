# never ended well, although a backup is left: Verifying: Waiting for demo-0: its pod does not run (CrashLoopBackOff: couldn't find local name)
seed 10000001
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=11 operator=1 storage=ZONAL
KEEP_LOG             # the owner asks for backups and a continuous log
TURN                 # operator A takes a turn
DRAIN 1              # machine 1 is drained: its pods are to run elsewhere
TURN x 2             # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
LOSE_VOLUME 4        # pod and claim of member 4 are deleted by force
TURN x 10            # operator A takes a turn
INTERRUPT 0 1 53     # operator A will be interrupted: right after Kubernetes is looked at it is stopped while the other one takes 4 turns
TURN                 # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
TURN x 28            # operator A takes a turn
EMPTY_VOLUME         # the files of member 0 are deleted
