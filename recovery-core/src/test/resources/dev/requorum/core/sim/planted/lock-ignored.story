seed 830
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=3 operator=0 storage=NETWORK
TURN x 2
WIPE 1
POWER_ON 1
TURN
TURN 1 x 2
INTERRUPT 0 1 95
TURN 1 x 6
LOSE_VOLUME 1
TURN
