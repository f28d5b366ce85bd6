seed 184207754
setup size=4 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=6 operator=2 storage=LOCAL
BREAK
TURN
BURN 3
TURN
UNTIL 0 8 45
INTERRUPT 0 2 117
TURN x 15
DOOM_VOLUME 3
TURN x 6
RESIZE 5
TURN x 10
TURN 1
