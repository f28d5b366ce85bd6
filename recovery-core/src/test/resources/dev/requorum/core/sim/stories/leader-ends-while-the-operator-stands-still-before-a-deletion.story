# discarded the volume of demo-1 while nobody leads
seed 16014388
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=40 mended=true nodes=11 operator=4 storage=ZONAL
BACK_UP              # a backup is taken, if there is a quorum
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
LOSE_VOLUME 4        # pod and claim of member 4 are deleted by force
TURN                 # operator A takes a turn
INTERRUPT 1 3 88     # operator B will be interrupted: right before the record is stored its machine loses power
TURN x 29            # operator A takes a turn
FOREIGN 1            # member 1 is started on another cluster's data
TURN x 2             # operator A takes a turn
STALE_LOOKS 0 2 4    # the next 4 looks of operator A are 2 s old
TURN 1               # operator B takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
INTERRUPT 0 4 436    # operator A will be interrupted: right before it acts it is stopped while the other one takes 28 turns
TURN x 2             # operator A takes a turn
