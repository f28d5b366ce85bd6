# No fault but the checker's: Kubernetes noticed the silent nodes only after the look.
seed 95680229
setup size=4 strategy=RESTORE mode=APPROVE openEarly=false busy=100 mended=true nodes=6 operator=1 storage=LOCAL
MODE                 # the mode is AUTOMATIC
READ_DISKS           # the operator reads disks, and compares hashes
INTERRUPT 0 4 84     # operator A will be interrupted: right before it acts it is stopped while the other one takes 6 turns
GRACE 1              # the grace period is 1 s
ISOLATE 5            # cut off with their machines: the members [0, 2]
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 5             # operator A takes a turn
