# A lost disk with later writes is found after a human has approved the restore of a backup.
seed 1
setup size=3 strategy=RESTORE mode=APPROVE openEarly=true busy=100 mended=true nodes=11 operator=9 storage=NETWORK
BACK_UP              # a backup is taken, if there is a quorum
TURN                 # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 14            # operator A takes a turn
APPROVE              # a human approves the plan
TURN x 21            # operator A takes a turn
LOSE_VOLUMES 3       # pods and claims of the first 3 members are deleted by force
TURN x 13            # operator A takes a turn
APPROVE              # a human approves the plan
TURN                 # operator A takes a turn
BRING_BACK_LATE 2    # the disk that member 2 lost before a rebuild is found, and has a claim again
