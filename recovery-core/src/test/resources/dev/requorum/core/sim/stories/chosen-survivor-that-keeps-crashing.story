# never ended well: NoSurvivor: demo-1 was chosen as the survivor, but is no voter with data that is known to be usable. Choose another one, or take the choice back
seed 50000521
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=100 mended=false nodes=5 operator=3 storage=NETWORK
BREAK 1              # the etcd of member 1 dies, and at each start again
BREAK 2              # the etcd of member 2 dies, and at each start again
TURN                 # operator A takes a turn
UNTIL 0 6 45         # operator A takes turns until the recovery comes to Disarm, 45 at most
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
MEND 2               # member 2 can start again
