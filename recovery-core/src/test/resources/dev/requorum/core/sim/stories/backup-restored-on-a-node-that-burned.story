# It shows this mistake: the restore of a backup waits for a volume that is lost.
seed 285
setup size=1 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=40 mended=true nodes=11 operator=3 storage=LOCAL
BACK_UP
LOSE_VOLUME
UNTIL 0 1 60
TURN
BURN
TURN
