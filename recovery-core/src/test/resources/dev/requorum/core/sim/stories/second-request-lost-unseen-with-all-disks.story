# The check did not count the writes before a requested restore whose directory was lost unseen.
seed 810004324
setup size=5 strategy=FORCE_NEW_CLUSTER mode=APPROVE openEarly=true busy=100 mended=true nodes=5 operator=3 storage=ZONAL
KEEP_LOG             # the owner asks for backups and a continuous log
UNTIL_LOG            # operator A takes turns until the pod of the log follows a member
TURN x 14            # operator A takes a turn
ASK_RESTORE 1        # a human asks for the backup that has 1 later ones, and 0 revisions of its log
TURN                 # operator A takes a turn
APPROVE_RESTORE      # a human approves the last request to go back
UNTIL 0 3 30         # operator A takes turns until the recovery comes to Restore, 30 at most
TURN 1 x 13          # operator B takes a turn
TURN x 3             # operator A takes a turn
BACK_UP              # a backup is taken, if there is a quorum
TURN                 # operator A takes a turn
ASK_RESTORE 1 7      # a human asks for the backup that has 1 later ones, and 7 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
UNTIL 0 1 30         # operator A takes turns until the recovery comes to Fence, 30 at most
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 30            # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 4        # pod and claim of member 4 are deleted by force
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
