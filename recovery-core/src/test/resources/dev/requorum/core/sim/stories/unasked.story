# It shows this mistake: a plan that needs approval is carried out without it.
seed 6
setup size=5 strategy=FORCE_NEW_CLUSTER mode=APPROVE openEarly=true busy=5 mended=true nodes=5 operator=0 storage=NETWORK
BREAK                # the etcd of member 0 dies, and at each start again
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
DAMAGE_WAL 3         # the WAL of member 3 is damaged
LOSE_VOLUME 4        # pod and claim of member 4 are deleted by force
