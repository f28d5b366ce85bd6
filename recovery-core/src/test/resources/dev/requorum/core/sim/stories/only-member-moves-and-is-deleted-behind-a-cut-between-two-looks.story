# life 0 took a write although life 1 (rebuilt from demo-0) had begun
seed 1
setup size=1 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=50 mended=true nodes=11 operator=1 storage=ZONAL
KEEP_LOG             # the owner asks for backups and a continuous log
TURN x 30            # operator A takes a turn
DRAIN                # machine 0 is drained: its pods are to run elsewhere
TURN x 2             # operator A takes a turn
ISOLATE 7            # cut off with their machines: the members [0, 1, 2]
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN x 60            # operator A takes a turn
