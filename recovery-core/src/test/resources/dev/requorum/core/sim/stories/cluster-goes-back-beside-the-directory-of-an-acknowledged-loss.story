# The former data of a requested restore is damaged, so an earlier directory has the last copy of writes that it discards.
seed 83003405
setup size=2 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=11 operator=10 storage=LOCAL
KEEP_LOG             # the owner asks for backups and a continuous log
TURN 1 x 2           # operator B takes a turn
BACK_UP              # a backup is taken, if there is a quorum
TURN x 2             # operator A takes a turn
ASK_RESTORE 1 5      # a human asks for the backup that has 1 later ones, and 5 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
UNTIL 0 4 30         # operator A takes turns until the recovery comes to Adopt, 30 at most
TURN x 3             # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN                 # operator A takes a turn
BRING_BACK 1         # the disk that member 1 had is found, and has a volume and a claim again
TURN x 42            # operator A takes a turn
SCALE 3              # somebody scales the StatefulSet to 3
TURN                 # operator A takes a turn
BRING_BACK           # the disk that member 0 had is found, and has a volume and a claim again
TURN                 # operator A takes a turn
ASK_RESTORE 1 1      # a human asks for the backup that has 1 later ones, and 1 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
TURN                 # operator A takes a turn
DELETE_NODE 1        # machine 1 is switched off and its node deleted
TURN                 # operator A takes a turn
POWER_ON 1           # machine 1 is on and known to Kubernetes
TURN                 # operator A takes a turn
INTERRUPT 0 2 468    # operator A will be interrupted: right before the members are asked it is stopped while the other one takes 30 turns
TURN                 # operator A takes a turn
DAMAGE_DATABASE      # the database of member 0 is damaged
DOOM_VOLUME 1        # somebody deletes the claim of member 1, which is in use
