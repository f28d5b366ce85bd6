# ordered a smaller restore pod after 59 seconds
seed -7000716
setup size=2 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=4 operator=2 storage=ZONAL
LIMIT_RESTORES 7     # a quota refuses restore pods with the parts 7 (1 top-up, 2 draining, 4 sessions)
READ_DISKS           # the operator reads disks, and compares hashes
EDIT_TEMPLATE 2      # the rest of the pod template is number 2
DOOM_VOLUME          # somebody deletes the claim of member 0, which is in use
TURN                 # operator A takes a turn
BREAK                # the etcd of member 0 dies, and at each start again
TURN x 33            # operator A takes a turn
