# never ended well: ComparingMembers: etcd has raised the alarm CORRUPT. Waiting to compare the data of demo-0: its pod does not run (CrashLoopBackOff: couldn't find local name)
seed 11000134
setup size=4 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=3 operator=1 storage=LOCAL
BACK_UP              # a backup is taken, if there is a quorum
CORRUPT 3            # member 3 reports that its data is corrupt
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
TURN x 25            # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 4             # operator A takes a turn
PARTITION 4          # cut off from all others: machine 2
BRING_BACK           # the disk that member 0 had is found, and has a volume and a claim again
BRING_BACK 1         # the disk that member 1 had is found, and has a volume and a claim again
BRING_BACK 2         # the disk that member 2 had is found, and has a volume and a claim again
BRING_BACK 3         # the disk that member 3 had is found, and has a volume and a claim again
TURN x 10            # operator A takes a turn
SCALE 4              # somebody scales the StatefulSet to 4
