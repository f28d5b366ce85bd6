# never ended well: Stopping: Stopping demo-0, which gets the backup
seed 960008523
setup size=4 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=5 mended=false nodes=11 operator=9 storage=LOCAL
BURN 2               # machine 2 burns: its node is deleted, and another one comes
BURN 3               # machine 3 burns: its node is deleted, and another one comes
TURN x 16            # operator A takes a turn
CORRUPT              # member 0 reports that its data is corrupt
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN x 14            # operator A takes a turn
CORRUPT              # member 0 reports that its data is corrupt
TURN x 5             # operator A takes a turn
BACK_UP              # a backup is taken, if there is a quorum
TURN                 # operator A takes a turn
BACK_UP              # a backup is taken, if there is a quorum
DAMAGE_BACKUP        # the backup that has 0 later ones is damaged
