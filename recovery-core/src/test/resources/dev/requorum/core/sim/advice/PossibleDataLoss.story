# The owner acknowledges the loss.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
SPLIT 1
WAIT 5
WRITE
LOSE_VOLUME 1
LOSE_VOLUME 2
HEAL_ALL
# Lasts: PossibleDataLoss
ACKNOWLEDGE
# Ends: rebuilt, with a reported loss
