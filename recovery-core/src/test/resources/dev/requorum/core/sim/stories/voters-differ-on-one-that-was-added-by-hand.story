# never ended well: QuorumUndetermined: the voters that answer agree on no leader, and the member list: no member confirms the membership
seed 20023
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=11 operator=2 storage=ZONAL
ADD_VOTER            # somebody adds a voter for the next pod
KILL 4               # the etcd of member 4 is killed
TURN                 # operator A takes a turn
DAMAGE_DATABASE      # the database of member 0 is damaged
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
