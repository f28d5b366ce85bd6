# It shows this mistake: the only voter on record does not count as missing while it waits for a leader.
seed 438
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=40 mended=true nodes=11 operator=9 storage=LOCAL
BREAK 2              # the etcd of member 2 dies, and at each start again
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN x 5             # operator A takes a turn
UNTIL 1 0 45         # operator B takes turns until the recovery comes to Abandon, 45 at most
CUT 1 11             # machine 1 and the API server do not reach each other
TURN x 22            # operator A takes a turn
HEAL_ALL             # everybody reaches everybody again
TURN x 4             # operator A takes a turn
BREAK                # the etcd of member 0 dies, and at each start again
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
