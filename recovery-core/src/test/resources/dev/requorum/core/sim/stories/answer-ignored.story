# It shows this mistake: the grace period goes on when a voter answers that was down.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=9 storage=LOCAL
BREAK                # the etcd of member 0 dies, and at each start again
BREAK 1              # the etcd of member 1 dies, and at each start again
BREAK 2              # the etcd of member 2 dies, and at each start again
TURN x 18            # operator A takes a turn
MEND                 # member 0 can start again
MEND 1               # member 1 can start again
WAIT 10              # 10 seconds pass, and no operator looks
BREAK 1              # the etcd of member 1 dies, and at each start again
WAIT 3               # 3 seconds pass, and no operator looks
TURN x 9             # operator A takes a turn
