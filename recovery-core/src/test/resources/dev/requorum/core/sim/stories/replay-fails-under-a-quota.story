# No fault but the simulator's: it gave no time for the minute that each refused try waits.
seed 6700
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=40 mended=true nodes=7 operator=2 storage=LOCAL
LIMIT_RESTORES 6     # a quota refuses restore pods with the parts 6 (1 top-up, 2 draining, 4 sessions)
KEEP_LOG             # the owner asks for backups and a continuous log
TURN 1 x 2           # operator B takes a turn
CHANGE_BUCKET 2      # backups are to be stored in bucket 2
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
LOSE_VOLUME 4        # pod and claim of member 4 are deleted by force
CLOCK 1 -55          # the clock of operator B jumps by -55 seconds
FAIL_REPLAYS         # each replay of a log onto a backup fails
