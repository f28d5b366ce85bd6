# Their nodes were cut off for too short a time to be noticed. The operator sees an ordinary deletion.
seed 100330
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=5 mended=true nodes=11 operator=5 storage=NETWORK
ISOLATE 5            # cut off with their machines: the members [0, 2]
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 2             # operator A takes a turn
