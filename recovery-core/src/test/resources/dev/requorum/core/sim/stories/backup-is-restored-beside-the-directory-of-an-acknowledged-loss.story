# removed former data with writes whose loss nobody has acknowledged
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=11 operator=9 storage=NETWORK
READ_DISKS
BACK_UP
TURN x 4
LOSE_VOLUME 1
LOSE_VOLUME 2
TURN x 10
UNTIL_LEARNER x 2
ACKNOWLEDGE
DAMAGE_DATABASE
TURN x 80
APPROVE
TURN x 70
