# told to have kept AllOfItsDisk, but lost acknowledged write 1
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=9 storage=LOCAL
READ_DISKS           # the operator reads disks, and compares hashes
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 27            # operator A takes a turn
SCALE 3              # somebody scales the StatefulSet to 3
BRING_BACK 2         # the disk that member 2 had is found, and has a volume and a claim again
WAIT 20
WRITE
SCALE 0
WAIT 20
