# It shows this mistake: nothing says that the survivor was lost before a member joined it.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=9 storage=LOCAL
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
UNTIL 0 8 90         # operator A takes turns until the recovery comes to scaling out, 90 at most
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
