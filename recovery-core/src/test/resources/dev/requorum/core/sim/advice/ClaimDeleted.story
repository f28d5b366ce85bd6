# All claims are deleted while the members run. The person restarts no pod.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
DOOM_VOLUME 0
DOOM_VOLUME 1
DOOM_VOLUME 2
# Shown: ClaimDeleted
# Ends: without a rebuild
