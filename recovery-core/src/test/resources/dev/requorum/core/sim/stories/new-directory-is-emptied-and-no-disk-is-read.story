# never ended well: the advice for NoSurvivor does not help
seed 27003500
setup size=2 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=40 mended=true nodes=11 operator=1 storage=ZONAL
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN                 # operator A takes a turn
CHOOSE               # a human chooses member 0 as the survivor
TURN x 15            # operator A takes a turn
EMPTY_VOLUME         # the files of member 0 are deleted
BRING_BACK 1         # the disk that member 1 had is found, and has a volume and a claim again
FOREIGN 1            # member 1 is started on another cluster's data
