# Members were still told that the survivor starts alone, so nobody could make room for the backup.
seed 69371486
setup size=2 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=40 mended=true nodes=11 operator=9 storage=LOCAL
BACK_UP
WIPE
LOSE_VOLUME
TURN x 2
KILL_RESTORES 2
TURN
TURN 1 x 2
POWER_ON
TURN x 15
TURN 1 x 13
TURN x 11
TURN 1 x 5
TURN x 6
BURN 1
TURN
