seed 17
setup size=4 strategy=FORCE_NEW_CLUSTER mode=APPROVE openEarly=true busy=40 mended=true nodes=4 operator=1 storage=NETWORK
BREAK                # the etcd of member 0 dies, and at each start again
BREAK 1              # the etcd of member 1 dies, and at each start again
UNTIL 0 1 45         # operator A takes turns until the recovery comes to Fence, 45 at most
