seed 27
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=100 mended=false nodes=3 operator=0 storage=LOCAL
PARTITION 5          # cut off from all others: machine 0, machine 2
UNTIL 0 4 45         # operator A takes turns until the recovery comes to Adopt, 45 at most
