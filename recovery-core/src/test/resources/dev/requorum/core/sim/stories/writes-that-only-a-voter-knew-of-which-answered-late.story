# Seconds with writes counted towards the grace period, since no voter had told its raft index before.
seed 5088618
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=5 operator=1 storage=NETWORK
READ_DISKS
PARTITION 2055
INTERRUPT 0 4 31
TURN x 2
DRAIN 1
LOSE_VOLUME
TURN
HEAL_ALL
TURN x 2
KILL 1
TURN x 8
FORCE_DELETE_POD 2
TURN x 2
PARTITION 4
TURN x 8
HEAL_ALL
BREAK 2
TURN
TURN 1 x 10
