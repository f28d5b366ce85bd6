# It shows this mistake: the last member is stopped without trying whether its next pod is accepted.
seed 27
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=100 mended=false nodes=3 operator=0 storage=LOCAL
REFUSE_PODS          # a quota refuses all new pods
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 16            # operator A takes a turn
