# An earlier backup was on record and usable, but the operator said that none was left.
seed 78012421
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=40 mended=true nodes=3 operator=1 storage=ZONAL
KEEP_LOG             # the owner asks for backups and a continuous log
TURN 1 x 2           # operator B takes a turn
BACK_UP              # a backup is taken, if there is a quorum
TURN x 2             # operator A takes a turn
ASK_RESTORE 1 5      # a human asks for the backup that has 1 later ones, and 5 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
UNTIL 0 4 30         # operator A takes turns until the recovery comes to Adopt, 30 at most
TURN x 2             # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 30            # operator A takes a turn
BRING_BACK           # the disk that member 0 had is found, and has a volume and a claim again
TURN x 3             # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
TURN x 10            # operator A takes a turn
INTERRUPT 0 4 32     # operator A will be interrupted: right before it acts it dies
TURN                 # operator A takes a turn
INTERRUPT 0 4 373    # operator A will be interrupted: right after it acts it is stopped while the other one takes 24 turns
TURN x 8             # operator A takes a turn
DAMAGE_BACKUP 1      # the backup that has 1 later ones is damaged
DAMAGE_BACKUP        # the backup that has 0 later ones is damaged
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
LOSE_VOLUME 4        # pod and claim of member 4 are deleted by force
TURN                 # operator A takes a turn
