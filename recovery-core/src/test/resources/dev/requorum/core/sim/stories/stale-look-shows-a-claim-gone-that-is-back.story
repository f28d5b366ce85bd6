# told that the new directory of 20260131-120001-0 is lost, but it is whole
seed 2000495
setup size=2 strategy=FORCE_NEW_CLUSTER mode=APPROVE openEarly=true busy=100 mended=true nodes=4 operator=1 storage=ZONAL
BACK_UP              # a backup is taken, if there is a quorum
ASK_RESTORE          # a human asks for the backup that has 0 later ones, and 0 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
UNTIL 0 4 30         # operator A takes turns until the recovery comes to Adopt, 30 at most
SCALE 3              # somebody scales the StatefulSet to 3
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN 1               # operator B takes a turn
EMPTY_VOLUME 1       # the files of member 1 are deleted
TURN                 # operator A takes a turn
BRING_BACK           # the disk that member 0 had is found, and has a volume and a claim again
CHOOSE 1             # a human chooses member 1 as the survivor
SCALE                # somebody scales the StatefulSet to 0
TURN                 # operator A takes a turn
STALE_LOOKS 0 3 2    # the next 2 looks of operator A are 3 s old
TURN x 2             # operator A takes a turn
