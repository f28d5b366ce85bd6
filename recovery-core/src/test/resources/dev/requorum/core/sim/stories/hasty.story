# It shows this mistake: a short grace period ends before Kubernetes can notice a silent node, and no heartbeat is awaited.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=9 storage=NETWORK
GRACE 1              # the grace period is 1 s
ISOLATE 3            # cut off with their machines: the members [0, 1]
DRAIN                # machine 0 is drained: its pods are to run elsewhere
DRAIN 1              # machine 1 is drained: its pods are to run elsewhere
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN x 40            # operator A takes a turn
