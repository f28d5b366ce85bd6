# restored demo-2 although demo-2 can run
seed 10000001
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=11 operator=1 storage=ZONAL
DRAIN 2              # machine 2 is drained: its pods are to run elsewhere
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
LOSE_VOLUME 4        # pod and claim of member 4 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
BRING_BACK 2         # the disk that member 2 had is found, and has a volume and a claim again
TURN x 2             # operator A takes a turn
CUT 5 11             # machine 5 and the API server do not reach each other
DRAIN 5              # machine 5 is drained: its pods are to run elsewhere
FORCE_DELETE_POD 2   # the pod of member 2 is deleted by force
TURN x 16            # operator A takes a turn
