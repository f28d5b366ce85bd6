# cut the StatefulSet to [1, 1) while a majority was alive
seed 20121
setup size=2 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=3 operator=1 storage=NETWORK
HIDE_FORMER_VOLUMES  # the volume of a deleted claim cannot be found, as if it had been made by hand
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 35            # operator A takes a turn
CUT 2 11             # machine 2 and the API server do not reach each other
TURN                 # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
BRING_BACK 1         # the disk that member 1 had is found, and has a volume and a claim again
TURN x 6             # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
BACK_UP              # a backup is taken, if there is a quorum
TURN x 14            # operator A takes a turn
