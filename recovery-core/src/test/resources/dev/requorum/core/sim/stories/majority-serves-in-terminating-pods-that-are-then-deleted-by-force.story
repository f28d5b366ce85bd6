# life 0 took a write although life 1 (rebuilt from demo-0) had begun
seed 14004063
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=false nodes=11 operator=4 storage=LOCAL
BACK_UP              # a backup is taken, if there is a quorum
STUCK 1              # containers on machine 1 do not end when they are told to
DELETE_POD 1         # the pod of member 1 is deleted
STUCK 2              # containers on machine 2 do not end when they are told to
DELETE_POD 2         # the pod of member 2 is deleted
STUCK                # containers on machine 0 do not end when they are told to
DELETE_POD           # the pod of member 0 is deleted
TURN                 # operator A takes a turn
TURN 1 x 6           # operator B takes a turn
TURN x 2             # operator A takes a turn
CUT 0 11             # machine 0 and the API server do not reach each other
CUT 1 11             # machine 1 and the API server do not reach each other
DRAIN                # machine 0 is drained: its pods are to run elsewhere
DRAIN 1              # machine 1 is drained: its pods are to run elsewhere
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 23            # operator A takes a turn
