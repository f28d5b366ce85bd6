# It shows this mistake: a volume is taken for gone while no node can mount it, for example because its zone has none.
seed 85
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=5 operator=4 storage=ZONAL
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
BURN 2               # machine 2 burns: its node is deleted, and another one comes
TURN x 14            # operator A takes a turn
