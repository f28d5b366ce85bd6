# The checker's fault: the clocks of the two operators differed by 40 s, and they took turns within two seconds. Each change to the one
# that is ahead adds 5 s to the window. Leases allow too few changes for that to end a real one.
seed 39085658
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=11 operator=9 storage=LOCAL
OUT_OF_SERVICE 3
LOSE_VOLUME 4
CLOCK 0 -40
INTERRUPT 1 4 13
LOSE_VOLUME 1
TURN
INTERRUPT 0 3 10
TURN x 2
TURN 1 x 2
TURN
INTERRUPT 0 2 15
TURN
