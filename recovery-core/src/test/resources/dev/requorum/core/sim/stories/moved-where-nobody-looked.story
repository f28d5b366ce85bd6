# The product: two members moved to other nodes, which fell silent, and their pods were deleted by force, all while no operator
# looked. They served on there, and the third one was rebuilt beside them. Kubernetes tells which node has their volumes.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=40 mended=true nodes=6 operator=4 storage=NETWORK
TURN x 3
DRAIN
DRAIN 1
WAIT 8
ISOLATE 3
WAIT 10
FORCE_DELETE_POD
FORCE_DELETE_POD 1
TURN x 50
