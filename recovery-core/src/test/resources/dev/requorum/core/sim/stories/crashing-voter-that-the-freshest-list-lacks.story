# never ended well: QuorumUndetermined: the voters that answer agree on no leader, and the member list: no member confirms the membership
seed 7001987
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=40 mended=false nodes=11 operator=3 storage=ZONAL
TURN                 # operator A takes a turn
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 4        # pod and claim of member 4 are deleted by force
TURN x 22            # operator A takes a turn
HANG 2               # the etcd of member 2 stands still
TURN x 8             # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN                 # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 3             # operator A takes a turn
BREAK 3              # the etcd of member 3 dies, and at each start again
TURN x 5             # operator A takes a turn
