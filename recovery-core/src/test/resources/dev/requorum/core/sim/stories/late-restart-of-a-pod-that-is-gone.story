# restarted demo-0 with the flag although demo-3 can run
seed 57001973
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=5 operator=0 storage=ZONAL
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
UNTIL 0 4 100        # operator A takes turns until the recovery comes to Adopt, 100 at most
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 5             # operator A takes a turn
PARTITION 1          # cut off from all others: machine 0
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 9             # operator A takes a turn
INTERRUPT 0 4 388    # operator A will be interrupted: right before it acts it is stopped while the other one takes 25 turns
TURN x 4             # operator A takes a turn
BURN                 # machine 0 burns: its node is deleted, and another one comes
TURN                 # operator A takes a turn
