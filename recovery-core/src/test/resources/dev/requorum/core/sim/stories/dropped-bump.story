# It shows this mistake: the revision bump of a rebuild that has left the history counts as lost writes.
seed 1
setup size=2 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=9 storage=LOCAL
BACK_UP              # a backup is taken, if there is a quorum
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
UNTIL 0 8 200        # operator A takes turns until the recovery comes to scaling out, 200 at most
UNTIL 0 0 15         # operator A takes turns until the recovery comes to Abandon, 15 at most
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
WAIT 5               # 5 seconds pass, and no operator looks
UNTIL 0 8 200        # operator A takes turns until the recovery comes to scaling out, 200 at most
UNTIL 0 0 15         # operator A takes turns until the recovery comes to Abandon, 15 at most
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
WAIT 5               # 5 seconds pass, and no operator looks
UNTIL 0 8 200        # operator A takes turns until the recovery comes to scaling out, 200 at most
UNTIL 0 0 15         # operator A takes turns until the recovery comes to Abandon, 15 at most
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
WAIT 5               # 5 seconds pass, and no operator looks
UNTIL 0 8 200        # operator A takes turns until the recovery comes to scaling out, 200 at most
UNTIL 0 0 15         # operator A takes turns until the recovery comes to Abandon, 15 at most
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
WAIT 5               # 5 seconds pass, and no operator looks
UNTIL 0 8 200        # operator A takes turns until the recovery comes to scaling out, 200 at most
UNTIL 0 0 15         # operator A takes turns until the recovery comes to Abandon, 15 at most
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
WAIT 5               # 5 seconds pass, and no operator looks
UNTIL 0 8 200        # operator A takes turns until the recovery comes to scaling out, 200 at most
UNTIL 0 0 15         # operator A takes turns until the recovery comes to Abandon, 15 at most
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
WAIT 5               # 5 seconds pass, and no operator looks
UNTIL 0 8 200        # operator A takes turns until the recovery comes to scaling out, 200 at most
UNTIL 0 0 15         # operator A takes turns until the recovery comes to Abandon, 15 at most
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
WAIT 5               # 5 seconds pass, and no operator looks
UNTIL 0 8 200        # operator A takes turns until the recovery comes to scaling out, 200 at most
UNTIL 0 0 15         # operator A takes turns until the recovery comes to Abandon, 15 at most
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
WAIT 5               # 5 seconds pass, and no operator looks
UNTIL 0 8 200        # operator A takes turns until the recovery comes to scaling out, 200 at most
UNTIL 0 0 15         # operator A takes turns until the recovery comes to Abandon, 15 at most
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
WAIT 5               # 5 seconds pass, and no operator looks
UNTIL 0 8 200        # operator A takes turns until the recovery comes to scaling out, 200 at most
UNTIL 0 0 15         # operator A takes turns until the recovery comes to Abandon, 15 at most
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
WAIT 5               # 5 seconds pass, and no operator looks
UNTIL 0 0 15         # operator A takes turns until the recovery comes to Abandon, 15 at most
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
