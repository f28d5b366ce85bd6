# It shows this mistake: a member of another cluster, or with corrupt data, is chosen.
seed 40
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=40 mended=true nodes=3 operator=2 storage=ZONAL
FOREIGN 1            # member 1 is started on another cluster's data
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
