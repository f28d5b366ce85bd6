seed 1
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=9 storage=NETWORK
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
UNTIL 0 4 90         # operator A takes turns until the recovery comes to Adopt, 90 at most
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 2             # operator A takes a turn
WAIT 10              # 10 seconds pass, and no operator looks
