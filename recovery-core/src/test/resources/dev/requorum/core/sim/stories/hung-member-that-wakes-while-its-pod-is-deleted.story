# The checker's fault: a member had hung during the whole window, its pod was being deleted, and it woke at the end. No operator asks
# a pod that is about to end, so that nobody could know of its later data.
seed 50004672
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=11 operator=6 storage=NETWORK
HANG 1
STUCK 1
DELETE_POD 1
HANG
STUCK
DELETE_POD
HANG 4
STUCK 4
DELETE_POD 4
DRAIN 3
TURN 1 x 26
