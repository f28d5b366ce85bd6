# promoted 100 although it said that it is behind
seed 23002877
setup size=4 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=4 operator=1 storage=NETWORK
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 14            # operator A takes a turn
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
UNTIL 0 4 20         # operator A takes turns until the recovery comes to Adopt, 20 at most
UNTIL 0 8 30         # operator A takes turns until the recovery comes to scaling out, 30 at most
TURN x 4             # operator A takes a turn
PARTITION 6          # cut off from all others: machine 1, machine 2
WAIT 11              # 11 seconds pass, and no operator looks
TURN x 2             # operator A takes a turn
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 3             # operator A takes a turn
