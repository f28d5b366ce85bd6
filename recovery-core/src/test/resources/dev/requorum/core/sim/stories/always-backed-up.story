# It shows this mistake: BackedUp stays True however old the backup is.
seed 6
setup size=5 strategy=FORCE_NEW_CLUSTER mode=APPROVE openEarly=true busy=5 mended=true nodes=5 operator=0 storage=NETWORK
KEEP_LOG             # the owner asks for backups and a continuous log
UNTIL_LOG            # operator A takes turns until the pod of the log follows a member
SPLIT 1              # cut off from all others, but not from the API server: machine 0
UNTIL 0 8 60         # operator A takes turns until the recovery comes to scaling out, 60 at most
