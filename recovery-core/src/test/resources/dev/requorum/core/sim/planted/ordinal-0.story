seed 216
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=7 operator=1 storage=NETWORK
HANG
TURN
LOSE_VOLUME 2
TURN
LOSE_VOLUME 4
BREAK 3
TURN 1
TURN x 29
