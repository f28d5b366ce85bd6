# The corrected template waited until the pod was Ready, which the former one prevented.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=5 operator=3 storage=NETWORK
NEVER_READY          # the pod template gets an option with which etcd fails its probe
TURN x 12            # operator A takes a turn
