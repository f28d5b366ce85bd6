# The survivor had not learned of the new leader's commit, so the grace period went on.
seed 48009002
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=5 mended=true nodes=3 operator=2 storage=LOCAL
DELETE_NODE 1        # machine 1 is switched off and its node deleted
KILL                 # the etcd of member 0 is killed
TURN x 6             # operator A takes a turn
BURN                 # machine 0 burns: its node is deleted, and another one comes
TURN x 10            # operator A takes a turn
