# It shows this mistake: a voter that waits for a leader counts as unable to vote.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=9 storage=LOCAL
CUT 0 1              # machine 0 and machine 1 do not reach each other
KILL                 # the etcd of member 0 is killed
OUT_OF_SERVICE 2     # machine 2 is switched off and tainted out-of-service
UNTIL 0 1 60         # operator A takes turns until the recovery comes to Fence, 60 at most
TURN x 5             # operator A takes a turn
