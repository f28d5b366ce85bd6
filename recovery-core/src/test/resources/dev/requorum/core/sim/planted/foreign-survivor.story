seed 56
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=false nodes=7 operator=3 storage=NETWORK
FOREIGN 4
BREAK 3
LOSE_VOLUME 1
