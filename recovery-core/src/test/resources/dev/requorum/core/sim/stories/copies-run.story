# It shows this mistake: members are started on copies of another cluster's volumes.
seed 34
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=40 mended=true nodes=11 operator=3 storage=NETWORK
COPY                 # another cluster is made over copies of the volumes
