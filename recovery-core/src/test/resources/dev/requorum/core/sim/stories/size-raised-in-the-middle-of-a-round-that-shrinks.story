# removed demo-1, which has its volume
seed 58959381
setup size=4 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=4 operator=1 storage=NETWORK
RESIZE 1             # 1 members are asked for
TURN                 # operator A takes a turn
RESIZE 2             # 2 members are asked for
