# demo-0 started an empty cluster beside the one there was
seed 16000147
setup size=2 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=3 operator=2 storage=LOCAL
READ_DISKS           # the operator reads disks, and compares hashes
CUT 1                # machine 1 and machine 0 do not reach each other
CHOOSE               # a human chooses member 0 as the survivor
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN x 20            # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
SCALE 2              # somebody scales the StatefulSet to 2
HIDE                 # Kubernetes does not tell of its STATEFUL_SET
TURN x 2             # operator A takes a turn
