# never ended well: the corrected template does not reach a pod
seed 81104463
setup size=4 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=3 operator=2 storage=ZONAL
NEVER_READY          # the pod template gets an option with which etcd fails its probe
DELETE_POD 3         # the pod of member 3 is deleted
DELETE_POD 1         # the pod of member 1 is deleted
CUT_ONE_WAY 2        # machine 2 does not reach machine 0
TURN x 2             # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN                 # operator A takes a turn
