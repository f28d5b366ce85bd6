# Its disk lacks what it had reported, so it is replaced. The simulator took that disk for a sound one.
seed 223690913
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=40 mended=false nodes=3 operator=0 storage=NETWORK
SECURE               # the pod template serves over TLS, if all members are well
TURN 1 x 3           # operator B takes a turn
READ_DISKS           # the operator reads disks, and compares hashes
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
UNTIL 0 8 60         # operator A takes turns until the recovery comes to scaling out, 60 at most
TURN x 9             # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
UNTIL 0 4 45         # operator A takes turns until the recovery comes to Adopt, 45 at most
TURN x 25            # operator A takes a turn
HIDE 2               # Kubernetes does not tell of its VOLUMES
TURN x 4             # operator A takes a turn
DELETE_CA            # somebody deletes the Secrets with all certificates, if members serve over TLS
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN                 # operator A takes a turn
BREAK 1              # the etcd of member 1 dies, and at each start again
