# It shows this mistake: a requested restore does not keep the former data.
seed 16
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=3 operator=0 storage=LOCAL
BACK_UP              # a backup is taken, if there is a quorum
ASK_RESTORE 0 4      # a human asks for the backup that has 0 later ones, and 4 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
TURN                 # operator A takes a turn
