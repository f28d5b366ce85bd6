# two clusters take writes
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=50 mended=true nodes=11 operator=9 storage=NETWORK
BACK_UP              # a backup is taken, if there is a quorum
ASK_RESTORE          # a human asks for the backup that has 0 later ones, and 0 revisions of its log
APPROVE_RESTORE      # a human approves the last request to go back
TURN x 2             # operator A takes a turn
ISOLATE 6            # cut off with their machines: the members [1, 2]
DRAIN 1              # machine 1 is drained: its pods are to run elsewhere
DRAIN 2              # machine 2 is drained: its pods are to run elsewhere
FORCE_DELETE_POD 1   # the pod of member 1 is deleted by force
FORCE_DELETE_POD 2   # the pod of member 2 is deleted by force
TURN x 4             # operator A takes a turn
CLOCK 0 42           # the clock of operator A jumps by 42 seconds
TURN x 14            # operator A takes a turn
