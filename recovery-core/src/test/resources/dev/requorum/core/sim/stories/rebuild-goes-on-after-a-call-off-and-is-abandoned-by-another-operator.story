# cut the StatefulSet to [1, 1) although no record says so
seed 43016115
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=5 mended=false nodes=3 operator=1 storage=NETWORK
BACK_UP              # a backup is taken, if there is a quorum
ASK_RESTORE          # a human asks for the backup that has 0 later ones, and 0 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
TURN x 13            # operator A takes a turn
SCALE 3              # somebody scales the StatefulSet to 3
TURN                 # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
FOREIGN 2            # member 2 is started on another cluster's data
TURN                 # operator A takes a turn
CHOOSE 2             # a human chooses member 2 as the survivor
TURN x 9             # operator A takes a turn
EMPTY_VOLUME 2       # the files of member 2 are deleted
TURN x 10            # operator A takes a turn
CHOOSE 1             # a human chooses member 1 as the survivor
TURN x 3             # operator A takes a turn
WAIT 14              # 14 seconds pass, and no operator looks
TURN                 # operator A takes a turn
BURN 2               # machine 2 burns: its node is deleted, and another one comes
INTERRUPT 0 4 468    # operator A will be interrupted: right before it acts it is stopped while the other one takes 30 turns
CORRUPT 1            # member 1 reports that its data is corrupt
CHOOSE               # a human chooses member 0 as the survivor
TURN                 # operator A takes a turn
