# A human chose the former data, so its last write may come back from the log.
seed 62007116
setup size=2 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=11 operator=9 storage=ZONAL
KEEP_LOG             # the owner asks for backups and a continuous log
UNTIL_LOG            # operator A takes turns until the pod of the log follows a member
ASK_RESTORE          # a human asks for the backup that has 0 later ones, and 0 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
TURN x 15            # operator A takes a turn
INTERRUPT 0 3 66     # operator A will be interrupted: right before the record is stored the connection breaks
DELETE_NODE          # machine 0 is switched off and its node deleted
TURN                 # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
CHOOSE 1             # a human chooses member 1 as the survivor
TURN x 2             # operator A takes a turn
INTERRUPT 0 2 212    # operator A will be interrupted: right before the members are asked it is stopped while the other one takes 14 turns
TURN                 # operator A takes a turn
TURN 1 x 15          # operator B takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
