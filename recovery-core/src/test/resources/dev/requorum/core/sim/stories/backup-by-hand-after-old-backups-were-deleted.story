# life 2 (rebuilt from demo-0) begins at a revision that clients have seen
seed 28056208
setup size=1 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=100 mended=false nodes=3 operator=2 storage=LOCAL
KEEP_LOG             # the owner asks for backups and a continuous log
TURN x 8             # operator A takes a turn
INTERRUPT 0 4 79     # operator A will be interrupted: right after it acts it is stopped while the other one takes 5 turns
TURN x 3             # operator A takes a turn
TURN 1 x 10          # operator B takes a turn
BACK_UP              # a backup is taken, if there is a quorum
TURN                 # operator A takes a turn
ASK_RESTORE 0 6      # a human asks for the backup that has 0 later ones, and 6 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
UNTIL 0 8 30         # operator A takes turns until the recovery comes to scaling out, 30 at most
TURN x 5             # operator A takes a turn
TURN 1 x 2           # operator B takes a turn
SKIP_HOURS 2         # 2 quiet hours pass, if all is well
TURN 1 x 15          # operator B takes a turn
TURN x 2             # operator A takes a turn
BACK_UP              # a backup is taken, if there is a quorum
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN                 # operator A takes a turn
