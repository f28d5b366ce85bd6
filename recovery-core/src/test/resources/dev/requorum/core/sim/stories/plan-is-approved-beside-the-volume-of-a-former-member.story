# The approval of a plan does not give up a volume that the plan does not name.
seed 347
setup size=3 strategy=RESTORE mode=APPROVE openEarly=false busy=40 mended=false nodes=5 operator=3 storage=LOCAL
BACK_UP              # a backup is taken, if there is a quorum
WRITE x 2            # a client writes
TURN x 3             # operator A takes a turn
RESIZE 2             # 2 members are asked for
TURN x 5             # operator A takes a turn
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 3             # operator A takes a turn
