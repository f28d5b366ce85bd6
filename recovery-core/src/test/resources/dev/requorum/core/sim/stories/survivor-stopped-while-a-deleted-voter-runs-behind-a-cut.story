# cut the StatefulSet to [1, 1) while a majority was alive
seed 193310699
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=11 operator=1 storage=NETWORK
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
UNTIL 0 8 60         # operator A takes turns until the recovery comes to scaling out, 60 at most
TURN x 7             # operator A takes a turn
DRAIN 1              # machine 1 is drained: its pods are to run elsewhere
WAIT 11              # 11 seconds pass, and no operator looks
PARTITION 1          # cut off from all others: machine 0
DRAIN                # machine 0 is drained: its pods are to run elsewhere
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 13            # operator A takes a turn
