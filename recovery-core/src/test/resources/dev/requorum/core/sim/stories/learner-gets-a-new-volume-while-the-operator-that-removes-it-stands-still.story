# removed demo-1, which has its volume
seed 21000844
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=5 mended=true nodes=3 operator=2 storage=LOCAL
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
UNTIL 0 8 60         # operator A takes turns until the recovery comes to scaling out, 60 at most
TURN x 5             # operator A takes a turn
BURN 1               # machine 1 burns: its node is deleted, and another one comes
INTERRUPT 0 4 260    # operator A will be interrupted: right before it acts it is stopped while the other one takes 17 turns
TURN                 # operator A takes a turn
