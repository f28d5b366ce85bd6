# never ended well: the advice for QuorumUndetermined does not help
seed 2003494
setup size=4 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=3 operator=1 storage=ZONAL
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 2             # operator A takes a turn
KILL 1               # the etcd of member 1 is killed
KILL 2               # the etcd of member 2 is killed
DAMAGE_WAL 3         # the WAL of member 3 is damaged
