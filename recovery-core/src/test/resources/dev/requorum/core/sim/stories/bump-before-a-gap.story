# It shows this mistake: revision bumps are counted from the planned end of a log that has a gap.
seed 1
setup size=1 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=9 storage=LOCAL
KEEP_LOG             # the owner asks for backups and a continuous log
UNTIL_LOG            # operator A takes turns until the pod of the log follows a member
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
UNTIL 0 5 60         # operator A takes turns until the recovery comes to Verify, 60 at most
LOSE_SEGMENT 2       # the revision of the log that has 2 later ones is deleted
UNTIL 0 8 60         # operator A takes turns until the recovery comes to scaling out, 60 at most
TURN x 4             # operator A takes a turn
DAMAGE_BACKUP        # the backup that has 0 later ones is damaged
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN                 # operator A takes a turn
