# cut the StatefulSet to [0, 1) although etcd or Kubernetes spoke for a majority that may be alive
seed 13000077
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=false nodes=11 operator=6 storage=LOCAL
READ_DISKS           # the operator reads disks, and compares hashes
INTERRUPT 0 4 244    # operator A will be interrupted: right before it acts it is stopped while the other one takes 16 turns
DAMAGE_DATABASE 2    # the database of member 2 is damaged
DAMAGE_DATABASE 1    # the database of member 1 is damaged
TURN x 30            # operator A takes a turn
INTERRUPT 0 0 133    # operator A will be interrupted: right after the record is loaded it is stopped while the other one takes 9 turns
TURN                 # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN                 # operator A takes a turn
CUT 0 11             # machine 0 and the API server do not reach each other
BREAK 2              # the etcd of member 2 dies, and at each start again
TURN x 5             # operator A takes a turn
BRING_BACK           # the disk that member 0 had is found, and has a volume and a claim again
TURN x 6             # operator A takes a turn
