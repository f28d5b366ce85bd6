# It shows this mistake: a request that was called off begins again.
seed 17
setup size=4 strategy=FORCE_NEW_CLUSTER mode=APPROVE openEarly=true busy=40 mended=true nodes=4 operator=1 storage=NETWORK
BACK_UP x 2          # a backup is taken, if there is a quorum
KILL_RESTORES 1      # the next 1 restores are killed in the middle
ASK_RESTORE 1 7      # a human asks for the backup that has 1 later ones, and 7 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
UNTIL 1 5 30         # operator B takes turns until the recovery comes to Verify, 30 at most
