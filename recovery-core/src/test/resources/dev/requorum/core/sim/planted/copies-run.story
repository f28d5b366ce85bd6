seed 23
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=5 mended=true nodes=7 operator=0 storage=ZONAL
COPY
