# A rebuild had marked the claim as kept since its deletion was decided.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=9 storage=LOCAL
BACK_UP              # a backup is taken, if there is a quorum
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 40            # operator A takes a turn
WAIT 1               # 1 seconds pass, and no operator looks
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
STALE_LOOKS 0 1 1    # the next 1 looks of operator A are 1 s old
INTERRUPT 0 4 468    # operator A will be interrupted: right before it acts it is stopped while the other one takes 30 turns
TURN                 # operator A takes a turn
