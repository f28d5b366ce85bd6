# started backup-1 although a volume has later writes
seed 193310920
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=40 mended=true nodes=7 operator=0 storage=ZONAL
READ_DISKS           # the operator reads disks, and compares hashes
BACK_UP              # a backup is taken, if there is a quorum
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN                 # operator A takes a turn
INTERRUPT 0 3 51     # operator A will be interrupted: right after the record is stored the connection breaks
TURN x 3             # operator A takes a turn
ASK_RESTORE 0 3      # a human asks for the backup that has 0 later ones, and 3 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
TURN x 2             # operator A takes a turn
BACK_UP              # a backup is taken, if there is a quorum
TURN x 23            # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
LOSE_VOLUME 4        # pod and claim of member 4 are deleted by force
TURN x 13            # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 2             # operator A takes a turn
BRING_BACK 2         # the disk that member 2 had is found, and has a volume and a claim again
TURN x 23            # operator A takes a turn
WAIT 14              # 14 seconds pass, and no operator looks
TURN x 15            # operator A takes a turn
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
TURN x 2             # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
DAMAGE_DATABASE 2    # the database of member 2 is damaged
DOOM_VOLUME 4        # somebody deletes the claim of member 4, which is in use
