# It shows this mistake: a second rebuild of one loss begins at revisions that the first one may have served.
seed 217709102
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=5 operator=0 storage=LOCAL
DELETE_NODE 4        # machine 4 is switched off and its node deleted
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN                 # operator A takes a turn
DELETE_NODE 2        # machine 2 is switched off and its node deleted
TURN x 36            # operator A takes a turn
BACK_UP              # a backup is taken, if there is a quorum
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
LOSE_VOLUME 4        # pod and claim of member 4 are deleted by force
UNTIL 0 3 60         # operator A takes turns until the recovery comes to Restore, 60 at most
BRING_BACK           # the disk that member 0 had is found, and has a volume and a claim again
