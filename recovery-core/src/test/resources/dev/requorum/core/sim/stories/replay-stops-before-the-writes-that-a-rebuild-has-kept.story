# The plan reached past the kept directory, the replay did not, and nobody was asked.
seed 14001173
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=3 operator=2 storage=LOCAL
READ_DISKS           # the operator reads disks, and compares hashes
KEEP_LOG             # the owner asks for backups and a continuous log
TURN 1 x 2           # operator B takes a turn
BACK_UP              # a backup is taken, if there is a quorum
TURN x 2             # operator A takes a turn
ASK_RESTORE 1 5      # a human asks for the backup that has 1 later ones, and 5 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
UNTIL 0 4 30         # operator A takes turns until the recovery comes to Adopt, 30 at most
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 3             # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN                 # operator A takes a turn
BRING_BACK 1         # the disk that member 1 had is found, and has a volume and a claim again
TURN x 46            # operator A takes a turn
LOSE_SEGMENT 2       # the revision of the log that has 2 later ones is deleted
TURN x 8             # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 5             # operator A takes a turn
EMPTY_VOLUME 1       # the files of member 1 are deleted
