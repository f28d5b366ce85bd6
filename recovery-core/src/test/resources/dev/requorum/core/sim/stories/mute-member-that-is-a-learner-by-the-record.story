# No fault but the checker's: nobody can know that this learner was promoted.
seed 300060299
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=3 operator=1 storage=ZONAL
TURN
BURN 2
OUT_OF_SERVICE 1
TURN x 7
TURN 1 x 31
TURN x 41
TURN 1
TURN x 2
PARTITION 1
TURN
LOSE_VOLUME 1
TURN x 2
TURN 1
TURN x 2
DOOM_VOLUME
TURN x 13
HEAL_ALL
TURN
