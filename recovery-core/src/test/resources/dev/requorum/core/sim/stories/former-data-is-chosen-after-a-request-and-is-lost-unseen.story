# never ended well: its backup counted as discarded
seed 51006329
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=40 mended=false nodes=3 operator=2 storage=LOCAL
BACK_UP
DRAIN
ASK_RESTORE
APPROVE_RESTORE
TURN x 17
WAIT 13
TURN x 4
TURN 1
TURN x 2
LOSE_VOLUME 1
CHOOSE 2
TURN x 7
DAMAGE_BACKUP
INTERRUPT 0 2 404
TURN
WAIT 4
BACK_UP
DAMAGE_DATABASE 2
LOSE_VOLUME
