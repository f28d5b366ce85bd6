seed 46
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=5 mended=true nodes=3 operator=1 storage=NETWORK
TURN 1               # operator B takes a turn
NEW_CA               # the owner asks for a new CA
TURN 1 x 15          # operator B takes a turn
