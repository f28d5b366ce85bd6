# cut the StatefulSet to [1, 1) although etcd or Kubernetes spoke for a majority that may be alive
seed 193309699
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=3 operator=1 storage=LOCAL
READ_DISKS           # the operator reads disks, and compares hashes
BACK_UP              # a backup is taken, if there is a quorum
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
DAMAGE_DATABASE 2    # the database of member 2 is damaged
TURN x 41            # operator A takes a turn
CUT 1 11             # machine 1 and the API server do not reach each other
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN x 6             # operator A takes a turn
BRING_BACK 1         # the disk that member 1 had is found, and has a volume and a claim again
TURN x 6             # operator A takes a turn
SCALE 3              # somebody scales the StatefulSet to 3
