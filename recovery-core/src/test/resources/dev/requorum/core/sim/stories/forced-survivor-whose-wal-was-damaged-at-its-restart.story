# The operator waited for ever, although the database was whole.
seed 1
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=100 mended=false nodes=11 operator=9 storage=NETWORK
READ_DISKS
LOSE_VOLUME 1
LOSE_VOLUME 2
UNTIL 0 6 100
DAMAGE_WAL 0
