# life 0 took a write although life 2 (rebuilt from demo-0) had begun
seed 28009911
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=4 storage=ZONAL
HIDE_FORMER_VOLUMES  # the volume of a deleted claim cannot be found, as if it had been made by hand
BACK_UP              # a backup is taken, if there is a quorum
ASK_RESTORE          # a human asks for the backup that has 0 later ones, and 0 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
TURN x 4             # operator A takes a turn
WAIT 11              # 11 seconds pass, and no operator looks
TURN x 5             # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
SCALE 3              # somebody scales the StatefulSet to 3
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 29            # operator A takes a turn
BRING_BACK           # the disk that member 0 had is found, and has a volume and a claim again
BRING_BACK 2         # the disk that member 2 had is found, and has a volume and a claim again
WAIT 11              # 11 seconds pass, and no operator looks
PARTITION 33         # cut off from all others: machine 0, machine 5
DRAIN                # machine 0 is drained: its pods are to run elsewhere
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 17            # operator A takes a turn
