# The look cannot show that it runs, so it is stopped and forced once more.
seed 135079811
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=3 operator=1 storage=ZONAL
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN 1 x 24          # operator B takes a turn
INTERRUPT 1 5 20     # operator B will be interrupted: right before it announces it is stopped while the other one takes 2 turns
TURN 1 x 10          # operator B takes a turn
POWER_OFF            # machine 0 loses power
STALE_LOOKS 1 2 4    # the next 4 looks of operator B are 2 s old
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
UNTIL 0 6 60         # operator A takes turns until the recovery comes to Disarm, 60 at most
BRING_BACK           # the disk that member 0 had is found, and has a volume and a claim again
POWER_ON             # machine 0 is on and known to Kubernetes
TURN 1 x 3           # operator B takes a turn
