# turned to other data although life 2 (rebuilt from demo-2) is back
seed 11003931
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=5 operator=4 storage=LOCAL
READ_DISKS           # the operator reads disks, and compares hashes
BACK_UP              # a backup is taken, if there is a quorum
ASK_RESTORE 0 2      # a human asks for the backup that has 0 later ones, and 2 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
TURN x 13            # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
OUT_OF_SERVICE 1     # machine 1 is switched off and tainted out-of-service
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 17            # operator A takes a turn
BRING_BACK 1         # the disk that member 1 had is found, and has a volume and a claim again
TURN x 5             # operator A takes a turn
BRING_BACK 2         # the disk that member 2 had is found, and has a volume and a claim again
TURN x 50            # operator A takes a turn
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
BRING_BACK           # the disk that member 0 had is found, and has a volume and a claim again
CHOOSE               # a human chooses member 0 as the survivor
TURN x 18            # operator A takes a turn
BRING_BACK 2         # the disk that member 2 had is found, and has a volume and a claim again
TURN                 # operator A takes a turn
