# The last pod was ended, although no new one was accepted.
seed 1
setup size=1 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=9 storage=LOCAL
READ_DISKS           # the operator reads disks, and compares hashes
BACK_UP              # a backup is taken, if there is a quorum
ASK_RESTORE          # a human asks for the backup that has 0 later ones, and 0 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
TURN x 14            # operator A takes a turn
DAMAGE_DATABASE      # the database of member 0 is damaged
TURN x 18            # operator A takes a turn
REFUSE_PODS          # a quota refuses all new pods
TURN x 2             # operator A takes a turn
