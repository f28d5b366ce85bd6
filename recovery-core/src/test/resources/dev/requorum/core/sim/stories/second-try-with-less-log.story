# A try that could not end the sessions was repeated in vain, and the log had lost a segment by then.
seed 213
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=3 operator=0 storage=NETWORK
LIMIT_RESTORES 7     # a quota refuses restore pods with the parts 7 (1 top-up, 2 draining, 4 sessions)
KEEP_LOG             # the owner asks for backups and a continuous log
UNTIL_LOG            # operator A takes turns until the pod of the log follows a member
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
LOSE_VOLUME 4        # pod and claim of member 4 are deleted by force
UNTIL 0 8 60         # operator A takes turns until the recovery comes to scaling out, 60 at most
TURN x 12            # operator A takes a turn
TURN 1 x 4           # operator B takes a turn
TURN x 2             # operator A takes a turn
TURN 1 x 6           # operator B takes a turn
TURN x 2             # operator A takes a turn
LOSE_SEGMENT         # the revision of the log that has 0 later ones is deleted
