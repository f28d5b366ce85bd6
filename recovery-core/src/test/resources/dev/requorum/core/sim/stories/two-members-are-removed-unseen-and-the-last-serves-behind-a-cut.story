# Somebody removes two of three members while no operator looks. The last one is cut off, and deleted by force.
seed 39077420
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=false nodes=8 operator=6 storage=LOCAL
BACK_UP              # a backup is taken, if there is a quorum
REMOVE_MEMBER        # somebody removes member 0, if it follows
WAIT 2               # 2 seconds pass, and no operator looks
REMOVE_MEMBER 2      # somebody removes member 2, if it follows
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
BREAK 1              # the etcd of member 1 dies, and at each start again
TURN x 9             # operator A takes a turn
PARTITION 2          # cut off from all others: machine 1
MEND 1               # member 1 can start again
DRAIN 1              # machine 1 is drained: its pods are to run elsewhere
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN x 24            # operator A takes a turn
