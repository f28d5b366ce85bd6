# life 1 (rebuilt from demo-0) elected demo-0 although a former life had gone on
seed 20121
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=3 operator=1 storage=NETWORK
READ_DISKS           # the operator reads disks, and compares hashes
BACK_UP              # a backup is taken, if there is a quorum
INTERRUPT 0 4 18     # operator A will be interrupted: right before it acts the connection breaks
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 9             # operator A takes a turn
TURN 1 x 8           # operator B takes a turn
TURN x 20            # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 15            # operator A takes a turn
BRING_BACK 1         # the disk that member 1 had is found, and has a volume and a claim again
TURN x 4             # operator A takes a turn
BRING_BACK           # the disk that member 0 had is found, and has a volume and a claim again
HIDE 2               # Kubernetes does not tell of its VOLUMES
TURN                 # operator A takes a turn
DAMAGE_WAL 1         # the WAL of member 1 is damaged
DOOM_VOLUME 1        # somebody deletes the claim of member 1, which is in use
