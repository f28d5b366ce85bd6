# never ended well: NoSurvivor: The volume of demo-0, the survivor, is lost, and no other member has what was written since the rebuild. Bring it back. To begin again from former data, choose the survivor
seed 9000000
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=5 mended=true nodes=3 operator=0 storage=LOCAL
BACK_UP              # a backup is taken, if there is a quorum
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 15            # operator A takes a turn
HIDE 4               # Kubernetes does not tell of its INITIAL_CLUSTER
TURN x 10            # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
BRING_BACK 2         # the disk that member 2 had is found, and has a volume and a claim again
SCALE 5              # somebody scales the StatefulSet to 5
