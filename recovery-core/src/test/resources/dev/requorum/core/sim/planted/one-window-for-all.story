seed 3
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=false nodes=5 operator=0 storage=LOCAL
BREAK 1              # the etcd of member 1 dies, and at each start again
BREAK 2              # the etcd of member 2 dies, and at each start again
