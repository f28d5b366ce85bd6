seed 2045
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=5 operator=3 storage=ZONAL
KEEP_LOG             # the owner asks for backups and a continuous log
TURN 1 x 4           # operator B takes a turn
ASK_RESTORE 0 4      # a human asks for the backup that has 0 later ones, and 4 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
TURN x 2             # operator A takes a turn
TURN 1 x 2           # operator B takes a turn
WAIT 6               # 6 seconds pass, and no operator looks
TURN 1 x 3           # operator B takes a turn
INTERRUPT 0 3 20     # operator A will be interrupted: right before the record is stored it is stopped while the other one takes 2 turns
TURN 1               # operator B takes a turn
TURN x 4             # operator A takes a turn
LOSE_SEGMENT 3       # the revision of the log that has 3 later ones is deleted
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
