# cut the StatefulSet to [0, 0) while a majority was alive
seed 10000001
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=11 operator=1 storage=ZONAL
HIDE_FORMER_VOLUMES  # the volume of a deleted claim cannot be found, as if it had been made by hand
KEEP_LOG             # the owner asks for backups and a continuous log
UNTIL_LOG            # operator A takes turns until the pod of the log follows a member
DRAIN                # machine 0 is drained: its pods are to run elsewhere
DRAIN 2              # machine 2 is drained: its pods are to run elsewhere
DRAIN 3              # machine 3 is drained: its pods are to run elsewhere
DRAIN 4              # machine 4 is drained: its pods are to run elsewhere
TURN                 # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
LOSE_VOLUME 4        # pod and claim of member 4 are deleted by force
TURN x 10            # operator A takes a turn
INTERRUPT 0 1 53     # operator A will be interrupted: right after Kubernetes is looked at it is stopped while the other one takes 4 turns
TURN                 # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
TURN x 26            # operator A takes a turn
TURN 1 x 4           # operator B takes a turn
TURN x 6             # operator A takes a turn
WAIT 10              # 10 seconds pass, and no operator looks
TURN                 # operator A takes a turn
HIDE 2               # Kubernetes does not tell of its VOLUMES
CUT 8 11             # machine 8 and the API server do not reach each other
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 2             # operator A takes a turn
SHOW                 # Kubernetes tells of everything
TURN x 13            # operator A takes a turn
