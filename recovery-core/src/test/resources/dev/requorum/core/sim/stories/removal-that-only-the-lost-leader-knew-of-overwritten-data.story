# No fault but the checker's: it took a member whose files were overwritten for one that never had any.
seed 720008974
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=100 mended=false nodes=7 operator=0 storage=LOCAL
FOREIGN 4            # member 4 is started on another cluster's data
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN                 # operator A takes a turn
LOSE_VOLUME 4        # pod and claim of member 4 are deleted by force
TURN x 2             # operator A takes a turn
WIPE 3               # machine 3 is off, and its disks are replaced by empty ones
