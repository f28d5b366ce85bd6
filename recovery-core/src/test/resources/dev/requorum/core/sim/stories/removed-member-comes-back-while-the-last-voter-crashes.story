# never ended well: NoSurvivor: No member starts, although no damage was found on a majority of the disks. Correct what keeps them from starting, or choose the survivor if their logs blame the data
seed 33511938
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=false nodes=5 operator=2 storage=LOCAL
READ_DISKS           # the operator reads disks, and compares hashes
BURN 1               # machine 1 burns: its node is deleted, and another one comes
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN 1 x 7           # operator B takes a turn
TURN x 49            # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
INTERRUPT 0 2 405    # operator A will be interrupted: right after the members are asked it is stopped while the other one takes 26 turns
TURN                 # operator A takes a turn
SCALE 5              # somebody scales the StatefulSet to 5
BREAK 2              # the etcd of member 2 dies, and at each start again
BRING_BACK           # the disk that member 0 had is found, and has a volume and a claim again
INTERRUPT 0 4 56     # operator A will be interrupted: right before it acts its machine loses power
TURN x 10            # operator A takes a turn
