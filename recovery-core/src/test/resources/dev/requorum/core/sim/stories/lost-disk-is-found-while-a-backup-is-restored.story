# started a backup although a volume has later writes
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=11 operator=9 storage=NETWORK
BACK_UP
TURN x 4
LOSE_VOLUME 1
LOSE_VOLUME 2
TURN x 60
LOSE_VOLUMES 3
TURN x 17
BRING_BACK_LATE 2
TURN x 20
