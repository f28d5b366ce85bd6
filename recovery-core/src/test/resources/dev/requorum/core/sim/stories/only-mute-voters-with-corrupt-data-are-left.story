# never ended well, although a backup is left: NoSurvivor: demo-0, demo-1 cannot tell their data's age before they see a leader. Start more members until a majority runs, or choose the survivor
seed 113470861
setup size=4 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=6 operator=1 storage=NETWORK
BACK_UP              # a backup is taken, if there is a quorum
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
TURN x 14            # operator A takes a turn
CUT_ONE_WAY 11 1     # the API server does not reach machine 1
TURN 1               # operator B takes a turn
POWER_OFF            # machine 0 loses power
TURN                 # operator A takes a turn
CORRUPT              # member 0 reports that its data is corrupt
CORRUPT 1            # member 1 reports that its data is corrupt
TURN x 7             # operator A takes a turn
