# It shows this mistake: a survivor that was forced and leads itself is taken for a quorum that came back.
seed 10
setup size=2 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=2 operator=0 storage=ZONAL
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN 1               # operator B takes a turn
