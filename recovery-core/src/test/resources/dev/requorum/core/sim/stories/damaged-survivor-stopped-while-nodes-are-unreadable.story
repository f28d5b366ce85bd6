# cut the StatefulSet to [0, 0) although etcd or Kubernetes spoke for a majority that may be alive
seed 193309287
setup size=1 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=false nodes=11 operator=4 storage=ZONAL
READ_DISKS           # the operator reads disks, and compares hashes
BACK_UP              # a backup is taken, if there is a quorum
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 11            # operator A takes a turn
TURN 1 x 6           # operator B takes a turn
TURN x 5             # operator A takes a turn
TURN 1               # operator B takes a turn
TURN x 9             # operator A takes a turn
DAMAGE_WAL           # the WAL of member 0 is damaged
SCALE                # somebody scales the StatefulSet to 0
TURN x 19            # operator A takes a turn
CUT 0 11             # machine 0 and the API server do not reach each other
WAIT 8               # 8 seconds pass, and no operator looks
HIDE 3               # Kubernetes does not tell of its NODES
TURN                 # operator A takes a turn
