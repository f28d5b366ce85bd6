# started etcd/demo/uid/20260131T120003Z-6.db.gz although a volume has later writes
seed 11000001
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=false nodes=5 operator=2 storage=ZONAL
READ_DISKS           # the operator reads disks, and compares hashes
KEEP_LOG             # the owner asks for backups and a continuous log
UNTIL_LOG            # operator A takes turns until the pod of the log follows a member
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 4             # operator A takes a turn
EMPTY_VOLUME 1       # the files of member 1 are deleted
TURN x 16            # operator A takes a turn
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 3             # operator A takes a turn
WAIT 7               # 7 seconds pass, and no operator looks
TURN x 20            # operator A takes a turn
WAIT 2               # 2 seconds pass, and no operator looks
LOSE_SEGMENT 1       # the revision of the log that has 1 later ones is deleted
DELETE_RESTORE 1     # somebody deletes the restore's pod
