# It shows this mistake: a learner that a rebuild has cut off is not run again.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=9 storage=LOCAL
RESIZE 4             # 4 members are asked for
TURN x 4             # operator A takes a turn
SCALE 3              # somebody scales the StatefulSet to 3
