# life 2 (rebuilt from demo-1) elected demo-1 although life 1 (rebuilt from demo-2) had begun
seed 11000001
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=false nodes=5 operator=2 storage=ZONAL
READ_DISKS           # the operator reads disks, and compares hashes
KEEP_LOG             # the owner asks for backups and a continuous log
TURN                 # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 4             # operator A takes a turn
EMPTY_VOLUME 1       # the files of member 1 are deleted
TURN x 4             # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN x 29            # operator A takes a turn
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 35            # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN x 3             # operator A takes a turn
SCALE 3              # somebody scales the StatefulSet to 3
BRING_BACK 2         # the disk that member 2 had is found, and has a volume and a claim again
TURN x 13            # operator A takes a turn
HIDE 2               # Kubernetes does not tell of its VOLUMES
TURN                 # operator A takes a turn
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
BRING_BACK 1         # the disk that member 1 had is found, and has a volume and a claim again
