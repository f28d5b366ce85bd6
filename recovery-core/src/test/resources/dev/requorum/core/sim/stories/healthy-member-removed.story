# It shows this mistake: a voter that does not answer is replaced although it has its volume.
seed 119
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=40 mended=false nodes=7 operator=4 storage=LOCAL
BREAK 2              # the etcd of member 2 dies, and at each start again
