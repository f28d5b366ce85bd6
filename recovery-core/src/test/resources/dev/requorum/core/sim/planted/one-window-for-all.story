seed 3
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=false nodes=5 operator=0 storage=NETWORK
BREAK 1
BREAK 2
