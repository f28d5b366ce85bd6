# removed demo-1, which has its volume
seed 58966786
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=5 operator=4 storage=ZONAL
INTERRUPT 0 4 18     # operator A will be interrupted: right before it acts the connection breaks
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN                 # operator A takes a turn
BRING_BACK 2         # the disk that member 2 had is found, and has a volume and a claim again
TURN                 # operator A takes a turn
INTERRUPT 0 0 19     # operator A will be interrupted: right after the record is loaded the connection breaks
TURN                 # operator A takes a turn
BRING_BACK 1         # the disk that member 1 had is found, and has a volume and a claim again
TURN                 # operator A takes a turn
STALE_LOOKS 0 1 2    # the next 2 looks of operator A are 1 s old
TURN                 # operator A takes a turn
