# It shows this mistake: a claim with former data keeps a member out after the loss was acknowledged.
seed 1959
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=5 mended=true nodes=11 operator=9 storage=LOCAL
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 4        # pod and claim of member 4 are deleted by force
UNTIL 0 5 45         # operator A takes turns until the recovery comes to Verify, 45 at most
TURN 1 x 8           # operator B takes a turn
TURN x 7             # operator A takes a turn
TURN 1 x 7           # operator B takes a turn
RESIZE 3             # 3 members are asked for
TURN 1 x 7           # operator B takes a turn
RESIZE 5             # 5 members are asked for
