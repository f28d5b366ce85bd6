# told that the new directory of 20260131-120005-0 is lost, but it is whole
seed 11000001
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=false nodes=5 operator=2 storage=ZONAL
READ_DISKS           # the operator reads disks, and compares hashes
KEEP_LOG             # the owner asks for backups and a continuous log
TURN                 # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 4             # operator A takes a turn
EMPTY_VOLUME 1       # the files of member 1 are deleted
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
BRING_BACK 1         # the disk that member 1 had is found, and has a volume and a claim again
TURN                 # operator A takes a turn
WAIT 7               # 7 seconds pass, and no operator looks
TURN x 30            # operator A takes a turn
TURN 1 x 6           # operator B takes a turn
KEEP_VOLUME 1        # the volume of member 1 outlives its claim from now on
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
