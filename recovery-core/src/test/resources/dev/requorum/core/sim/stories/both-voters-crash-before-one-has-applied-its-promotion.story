# never ended well: NoSurvivor: No member starts, although no damage was found on a majority of the disks. Correct what keeps them from starting, or choose the survivor if their logs blame the data
seed 38004634
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=100 mended=false nodes=3 operator=1 storage=ZONAL
READ_DISKS           # the operator reads disks, and compares hashes
BACK_UP              # a backup is taken, if there is a quorum
DRAIN                # machine 0 is drained: its pods are to run elsewhere
ASK_RESTORE          # a human asks for the backup that has 0 later ones, and 0 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
TURN x 17            # operator A takes a turn
WAIT 13              # 13 seconds pass, and no operator looks
TURN                 # operator A takes a turn
DELETE_NODE          # machine 0 is switched off and its node deleted
TURN 1               # operator B takes a turn
TURN x 2             # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
CHOOSE 2             # a human chooses member 2 as the survivor
TURN x 25            # operator A takes a turn
WAIT 13              # 13 seconds pass, and no operator looks
TURN x 24            # operator A takes a turn
INTERRUPT 0 4 69     # operator A will be interrupted: right after it acts it is stopped while the other one takes 5 turns
TURN x 6             # operator A takes a turn
BREAK 1              # the etcd of member 1 dies, and at each start again
BREAK 2              # the etcd of member 2 dies, and at each start again
