# never ended well: the advice for NoSurvivor does not help
seed 14001675
setup size=2 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=2 operator=0 storage=LOCAL
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN x 27            # operator A takes a turn
DAMAGE_DATABASE      # the database of member 0 is damaged
BRING_BACK 1         # the disk that member 1 had is found, and has a volume and a claim again
