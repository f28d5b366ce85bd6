# As promotion-that-only-the-lost-leader-knew, but while members were added. The checker did not know that case.
seed 500003698
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=3 operator=0 storage=LOCAL
LOSE_VOLUME 3
LOSE_VOLUME 2
LOSE_VOLUME
TURN x 20
TURN 1 x 15
TURN x 14
HANG 2
LOSE_VOLUME 1
TURN
UNTIL 1 7 45
