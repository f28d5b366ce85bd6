# Each start of the voter began the grace period again, and nothing said that the recovery is blocked.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=100 mended=false nodes=11 operator=9 storage=NETWORK
READ_DISKS
FOREIGN 0
BREAK 1
LOSE_VOLUME 2
