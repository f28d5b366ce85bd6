# never ended well: StartingLearner: Waiting for learner demo-2 to start: its pod is starting
seed 30006708
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=3 operator=1 storage=LOCAL
SECURE               # the pod template serves over TLS, if all members are well
DELETE_NODE 2        # machine 2 is switched off and its node deleted
BURN 1               # machine 1 burns: its node is deleted, and another one comes
UNTIL 0 7 60         # operator A takes turns until the recovery comes to VerifyAgain, 60 at most
DELETE_CA            # somebody deletes the Secrets with all certificates, if members serve over TLS
