# discarded a volume with writes whose loss nobody has acknowledged
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=11 operator=9 storage=NETWORK
BACK_UP
TURN x 4
RESIZE 2
TURN x 12
LOSE_VOLUME 1
LOSE_VOLUME
TURN x 30
APPROVE
RESIZE 3
TURN x 70
