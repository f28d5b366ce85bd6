# went back, and does not keep the former data
seed 9000000
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=5 mended=true nodes=3 operator=0 storage=LOCAL
BACK_UP              # a backup is taken, if there is a quorum
DRAIN                # machine 0 is drained: its pods are to run elsewhere
ASK_RESTORE          # a human asks for the backup that has 0 later ones, and 0 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
TURN x 17            # operator A takes a turn
WAIT 13              # 13 seconds pass, and no operator looks
TURN x 4             # operator A takes a turn
TURN 1               # operator B takes a turn
TURN x 2             # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
BRING_BACK 1         # the disk that member 1 had is found, and has a volume and a claim again
STALE_LOOKS 0 1 2    # the next 2 looks of operator A are 1 s old
TURN                 # operator A takes a turn
