# started backup-0 although a volume has later writes
seed 13000008
setup size=2 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=false nodes=2 operator=1 storage=NETWORK
BACK_UP              # a backup is taken, if there is a quorum
HANG                 # the etcd of member 0 stands still
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 45            # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN x 27            # operator A takes a turn
BRING_BACK 1         # the disk that member 1 had is found, and has a volume and a claim again
TURN x 16            # operator A takes a turn
KEEP_VOLUME 1        # the volume of member 1 outlives its claim from now on
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
KILL                 # the etcd of member 0 is killed
