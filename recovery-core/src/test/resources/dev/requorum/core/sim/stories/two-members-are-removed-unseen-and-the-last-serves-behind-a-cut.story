# Somebody removes two of three members while no operator looks. The last one is cut off, and deleted by force.
seed 39077420
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=false nodes=8 operator=6 storage=LOCAL
BACK_UP
REMOVE_MEMBER 0
WAIT 2
REMOVE_MEMBER 2
WAIT 2
LOSE_VOLUME 0
LOSE_VOLUME 2
BREAK 1
TURN x 18
PARTITION 2
MEND 1
DRAIN 1
LOSE_VOLUME 1
TURN x 60
