seed 15
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=5 operator=4 storage=ZONAL
READ_DISKS           # the operator reads disks, and compares hashes
KEEP_LOG             # the owner asks for backups and a continuous log
UNTIL_LOG            # operator A takes turns until the pod of the log follows a member
SPLIT 4              # cut off from all others, but not from the API server: machine 2
TURN x 6             # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
LOSE_VOLUME 4        # pod and claim of member 4 are deleted by force
HEAL_ALL             # everybody reaches everybody again
UNTIL 0 8 60         # operator A takes turns until the recovery comes to scaling out, 60 at most
TURN x 6             # operator A takes a turn
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
