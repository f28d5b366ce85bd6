# told to have lost at least 6 revisions, but lost 1
seed 3004097
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=10 storage=NETWORK
READ_DISKS           # the operator reads disks, and compares hashes
KEEP_LOG             # the owner asks for backups and a continuous log
UNTIL_LOG            # operator A takes turns until the pod of the log follows a member
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 15            # operator A takes a turn
INTERRUPT 0 5 23     # operator A will be interrupted: right after it announces it is stopped for 2 seconds
TURN x 9             # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 2             # operator A takes a turn
BRING_BACK 1         # the disk that member 1 had is found, and has a volume and a claim again
TURN x 31            # operator A takes a turn
WAIT 5               # 5 seconds pass, and no operator looks
TURN x 4             # operator A takes a turn
TURN 1 x 5           # operator B takes a turn
TURN x 8             # operator A takes a turn
DRAIN 2              # machine 2 is drained: its pods are to run elsewhere
WAIT 6               # 6 seconds pass, and no operator looks
TURN                 # operator A takes a turn
DOOM_VOLUME 1        # somebody deletes the claim of member 1, which is in use
DAMAGE_WAL 1         # the WAL of member 1 is damaged
