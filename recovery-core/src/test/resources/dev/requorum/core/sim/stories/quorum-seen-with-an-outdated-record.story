# committed to a rebuild after 8 seconds without a quorum
seed 28019344
setup size=2 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=40 mended=true nodes=11 operator=8 storage=ZONAL
BACK_UP              # a backup is taken, if there is a quorum
POWER_OFF            # machine 0 loses power
POWER_ON             # machine 0 is on and known to Kubernetes
INTERRUPT 0 1 68     # operator A will be interrupted: right before Kubernetes is looked at it is stopped while the other one takes 5 turns
TURN                 # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
