# Its late stop went through after another operator had given the rebuild up again.
seed 49003168
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=3 operator=0 storage=NETWORK
BACK_UP              # a backup is taken, if there is a quorum
ASK_RESTORE 0 2      # a human asks for the backup that has 0 later ones, and 2 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
TURN x 14            # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 14            # operator A takes a turn
SCALE 5              # somebody scales the StatefulSet to 5
TURN x 2             # operator A takes a turn
CUT 0 11             # machine 0 and the API server do not reach each other
BRING_BACK           # the disk that member 0 had is found, and has a volume and a claim again
BRING_BACK 2         # the disk that member 2 had is found, and has a volume and a claim again
TURN x 4             # operator A takes a turn
STALE_LOOKS 0 2 2    # the next 2 looks of operator A are 2 s old
HEAL_ALL             # everybody reaches everybody again
EMPTY_VOLUME 2       # the files of member 2 are deleted
TURN                 # operator A takes a turn
INTERRUPT 0 4 164    # operator A will be interrupted: right before it acts it is stopped while the other one takes 11 turns
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 2             # operator A takes a turn
