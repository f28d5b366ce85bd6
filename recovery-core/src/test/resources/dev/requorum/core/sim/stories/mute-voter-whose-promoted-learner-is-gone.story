# The only voter on record waited for a leader, and was not made the survivor.
seed 300079141
setup size=2 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=4 operator=0 storage=LOCAL
BACK_UP
LOSE_VOLUME 1
INTERRUPT 1 3 46
TURN x 2
PARTITION 1
LOSE_VOLUME
TURN 1 x 3
INTERRUPT 0 4 39
HEAL_ALL
TURN 1 x 31
TURN x 2
PARTITION 1
TURN x 3
TURN 1 x 12
LOSE_VOLUME 1
TURN 1 x 4
