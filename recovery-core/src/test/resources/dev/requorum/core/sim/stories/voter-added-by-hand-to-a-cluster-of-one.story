# The voter has never started, so it is on no record, and the loss was never certain.
seed 1
setup size=1 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=5 operator=3 storage=NETWORK
ADD_VOTER            # somebody adds a voter for the next pod
