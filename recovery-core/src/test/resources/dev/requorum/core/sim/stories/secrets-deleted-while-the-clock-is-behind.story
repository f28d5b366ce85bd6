# never ended well: MemberListUnusable: No quorum confirmed the member list: demo-0: its etcd runs, but TLS connections to it fail: its certificate has expired
seed 29003360
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=5 operator=4 storage=ZONAL
SECURE               # the pod template serves over TLS, if all members are well
DELETE_NODE 2        # machine 2 is switched off and its node deleted
CLOCK 0 -45          # the clock of operator A jumps by -45 seconds
BURN 1               # machine 1 burns: its node is deleted, and another one comes
BURN 4               # machine 4 burns: its node is deleted, and another one comes
TURN                 # operator A takes a turn
UNTIL 0 7 60         # operator A takes turns until the recovery comes to VerifyAgain, 60 at most
DELETE_CA            # somebody deletes the Secrets with all certificates, if members serve over TLS
