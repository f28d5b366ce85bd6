seed 19
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=100 mended=false nodes=3 operator=0 storage=NETWORK
BREAK
