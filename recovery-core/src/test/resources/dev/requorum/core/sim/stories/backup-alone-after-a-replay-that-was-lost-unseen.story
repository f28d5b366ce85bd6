# A replay passed an earlier bump and was lost unseen. The backup alone then began at the same revision.
seed 260944064
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=40 mended=true nodes=3 operator=2 storage=ZONAL
KEEP_LOG             # the owner asks for backups and a continuous log
TURN x 5             # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
UNTIL 0 4 60         # operator A takes turns until the recovery comes to Adopt, 60 at most
UNTIL 0 8 30         # operator A takes turns until the recovery comes to scaling out, 30 at most
TURN x 6             # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
UNTIL 0 4 60         # operator A takes turns until the recovery comes to Adopt, 60 at most
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN x 18            # operator A takes a turn
FAIL_REPLAYS         # each replay of a log onto a backup fails
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
