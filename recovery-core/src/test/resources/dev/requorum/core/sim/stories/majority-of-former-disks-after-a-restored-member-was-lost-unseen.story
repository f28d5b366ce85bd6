# The former cluster went on, and nobody was told that the writes of the restored member are lost.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=100 mended=false nodes=11 operator=9 storage=NETWORK
BACK_UP
LOSE_VOLUME 0
LOSE_VOLUME 1
LOSE_VOLUME 2
UNTIL 0 4 100
TURN x 3
WAIT 6
LOSE_VOLUME 0
TURN x 6
BRING_BACK 1
BRING_BACK 2
