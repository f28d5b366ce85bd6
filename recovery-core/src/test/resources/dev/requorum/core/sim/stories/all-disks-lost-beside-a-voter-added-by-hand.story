# The voter never had data, but its new, empty volume kept the backup from being used.
seed 710013248
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=5 operator=1 storage=ZONAL
ADD_VOTER            # somebody adds a voter for the next pod
BACK_UP              # a backup is taken, if there is a quorum
TURN                 # operator A takes a turn
POWER_OFF 1          # machine 1 loses power
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
