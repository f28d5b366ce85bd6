# It shows this mistake: armed or stopped while others can run.
seed 52
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=3 operator=0 storage=LOCAL
OUT_OF_SERVICE       # machine 0 is switched off and tainted out-of-service
BREAK 1              # the etcd of member 1 dies, and at each start again
UNTIL 0 8 45         # operator A takes turns until the recovery comes to scaling out, 45 at most
