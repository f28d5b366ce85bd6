# never ended well, although a backup is left: NoSurvivor: demo-1 may have usable data, but its disk cannot be read: its pod does not run (CrashLoopBackOff: permanently removed from the cluster). Make its pod run
seed 29
setup size=2 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=4 operator=0 storage=LOCAL
BACK_UP              # a backup is taken, if there is a quorum
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN x 15            # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN                 # operator A takes a turn
UNTIL_LOG            # operator A takes turns until the pod of the log follows a member
TURN x 14            # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
BRING_BACK 1         # the disk that member 1 had is found, and has a volume and a claim again
