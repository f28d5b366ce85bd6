# The pod of the restore is killed. The second request goes back to the backup.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
BACK_UP
WRITE
KILL_RESTORES 1
ASK_RESTORE
APPROVE_RESTORE
# Shown: RestoreCalledOff
TURN 0 x 40
ASK_RESTORE
APPROVE_RESTORE
TURN 0 x 5
# Ends: rebuilt, with a reported loss
