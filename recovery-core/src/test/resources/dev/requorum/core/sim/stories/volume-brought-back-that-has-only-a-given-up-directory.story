# never ended well, although a backup is left: NoSurvivor: demo-0 may have usable data, but its disk cannot be read: its pod does not run (CrashLoopBackOff: couldn't find local name). Make its pod run
seed 67296496
setup size=1 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=2 operator=1 storage=LOCAL
KEEP_LOG             # the owner asks for backups and a continuous log
UNTIL_LOG            # operator A takes turns until the pod of the log follows a member
DOOM_VOLUME          # somebody deletes the claim of member 0, which is in use
BURN                 # machine 0 burns: its node is deleted, and another one comes
UNTIL 0 5 45         # operator A takes turns until the recovery comes to Verify, 45 at most
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN                 # operator A takes a turn
POWER_OFF_LOG        # the machine with the pod of the log loses power
UNTIL 0 5 60         # operator A takes turns until the recovery comes to Verify, 60 at most
BRING_BACK           # the disk that member 0 had is found, and has a volume and a claim again
