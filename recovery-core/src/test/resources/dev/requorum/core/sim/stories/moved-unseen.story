# It shows this mistake: a silent node that has a member's volume is not looked at.
seed 175
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=5 mended=true nodes=11 operator=3 storage=ZONAL
HIDE_FORMER_VOLUMES  # the volume of a deleted claim cannot be found, as if it had been made by hand
DRAIN                # machine 0 is drained: its pods are to run elsewhere
DRAIN 2              # machine 2 is drained: its pods are to run elsewhere
WAIT 6               # 6 seconds pass, and no operator looks
ISOLATE 5            # cut off with their machines: the members [0, 2]
WAIT 10              # 10 seconds pass, and no operator looks
FORCE_DELETE_POD     # the pod of member 0 is deleted by force
FORCE_DELETE_POD 2   # the pod of member 2 is deleted by force
TURN 1               # operator B takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 12            # operator A takes a turn
TURN 1 x 11          # operator B takes a turn
