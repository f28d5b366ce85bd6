# never ended well: BackupUnusable: The backup of 2026-01-31T12:00:04.010Z is damaged (backup-0), and no other one is left. Put it back, and delete pod demo-restore
seed 14004968
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=11 operator=2 storage=NETWORK
BACK_UP              # a backup is taken, if there is a quorum
TURN                 # operator A takes a turn
ASK_RESTORE 0 2      # a human asks for the backup that has 0 later ones, and 2 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
TURN x 2             # operator A takes a turn
BACK_UP              # a backup is taken, if there is a quorum
TURN x 2             # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
WAIT 4               # 4 seconds pass, and no operator looks
TURN 1               # operator B takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
DAMAGE_BACKUP 1      # the backup that has 1 later ones is damaged
