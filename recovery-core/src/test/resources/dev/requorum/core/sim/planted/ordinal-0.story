seed 446
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=3 operator=2 storage=LOCAL
POWER_OFF 2          # machine 2 loses power
BURN 1               # machine 1 burns: its node is deleted, and another one comes
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
