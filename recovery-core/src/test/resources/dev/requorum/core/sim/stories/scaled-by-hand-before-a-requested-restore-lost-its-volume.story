# It shows this mistake: a requested restore without its volume is not called off while the former cluster serves.
seed 217701886
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=5 operator=0 storage=NETWORK
BACK_UP              # a backup is taken, if there is a quorum
ASK_RESTORE          # a human asks for the backup that has 0 later ones, and 0 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
UNTIL 0 4 30         # operator A takes turns until the recovery comes to Adopt, 30 at most
SCALE 3              # somebody scales the StatefulSet to 3
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN 1               # operator B takes a turn
