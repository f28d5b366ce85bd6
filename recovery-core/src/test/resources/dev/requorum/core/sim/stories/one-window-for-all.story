# It shows this mistake: what is merely down is not waited for any longer than what is gone.
seed 25
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=100 mended=false nodes=3 operator=2 storage=NETWORK
BREAK                # the etcd of member 0 dies, and at each start again
BREAK 2              # the etcd of member 2 dies, and at each start again
BREAK 3              # the etcd of member 3 dies, and at each start again
