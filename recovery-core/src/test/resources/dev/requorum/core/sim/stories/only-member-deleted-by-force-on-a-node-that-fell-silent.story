# The operator forgot the node of a member whose new pod was placed before that node counted as silent.
seed 300054773
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=11 operator=5 storage=ZONAL
HIDE_FORMER_VOLUMES  # the volume of a deleted claim cannot be found, as if it had been made by hand
BACK_UP
LOSE_VOLUME 4
TURN
BREAK 1
LOSE_VOLUME 2
LOSE_VOLUME 3
TURN x 37
TURN 1 x 12
TURN x 2
TURN x 12
WAIT 5
TURN
PARTITION 8
LOSE_VOLUME
TURN
UNTIL 0 8 45
