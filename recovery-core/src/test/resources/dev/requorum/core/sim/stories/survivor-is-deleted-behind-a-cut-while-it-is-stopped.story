# Its data must not be copied while it runs on.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=50 mended=true nodes=11 operator=9 storage=NETWORK
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
UNTIL 0 2 60         # operator A takes turns until the recovery comes to Stop, 60 at most
CUT 2 11             # machine 2 and the API server do not reach each other
FORCE_DELETE_POD 2   # the pod of member 2 is deleted by force
WAIT 20              # 20 seconds pass, and no operator looks
