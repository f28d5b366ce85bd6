# It shows this mistake: a survivor is topped up from the log on record, even if that is from before a rebuild.
seed 97
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=11 operator=1 storage=ZONAL
READ_DISKS           # the operator reads disks, and compares hashes
KEEP_LOG             # the owner asks for backups and a continuous log
UNTIL_LOG            # operator A takes turns until the pod of the log follows a member
NEGLECT_LOG          # the rounds of the operator end before they come to the log
SPLIT 4              # cut off from all others, but not from the API server: machine 2
TURN 1               # operator B takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
HEAL_ALL             # everybody reaches everybody again
UNTIL 0 6 60         # operator A takes turns until the recovery comes to Disarm, 60 at most
DAMAGE_WAL 2         # the WAL of member 2 is damaged
