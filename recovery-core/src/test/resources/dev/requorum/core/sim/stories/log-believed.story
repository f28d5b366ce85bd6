# It shows this mistake: the account names the end of the log on record, not the revision that was replayed.
seed 50
setup size=3 strategy=FORCE_NEW_CLUSTER mode=APPROVE openEarly=true busy=5 mended=true nodes=3 operator=1 storage=NETWORK
KEEP_LOG             # the owner asks for backups and a continuous log
UNTIL_LOG            # operator A takes turns until the pod of the log follows a member
TURN x 15            # operator A takes a turn
TURN 1 x 15          # operator B takes a turn
TURN x 2             # operator A takes a turn
DAMAGE_DATABASE      # the database of member 0 is damaged
TURN x 13            # operator A takes a turn
DOOM_VOLUME          # somebody deletes the claim of member 0, which is in use
TURN x 7             # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
OVERTAKE_LOG         # a compaction overtakes the log
FORCE_DELETE_POD     # the pod of member 0 is deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
