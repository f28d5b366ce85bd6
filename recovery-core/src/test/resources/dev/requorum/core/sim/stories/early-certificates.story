# It shows this mistake: members get certificates of a new CA before all of them trust it.
seed 28
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=40 mended=true nodes=3 operator=0 storage=ZONAL
NEW_CA               # the owner asks for a new CA
TURN 1               # operator B takes a turn
