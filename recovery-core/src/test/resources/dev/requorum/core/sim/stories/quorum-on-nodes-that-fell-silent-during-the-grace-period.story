# The grace period went on where it was, although two members had taken writes on silent nodes.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=100 mended=false nodes=11 operator=9 storage=LOCAL
BREAK 1
BREAK 2
TURN x 4
PARTITION 6
MEND 1
MEND 2
TURN x 12
BURN 1
BURN 2
TURN x 20
