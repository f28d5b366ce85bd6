# The product: the nodes of two members fell silent, and their pods and claims were deleted by force. New pods started on empty
# volumes elsewhere and exited at once; they were taken for proof that the members had moved, and the third one was rebuilt beside them.
seed 2
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=40 mended=true nodes=6 operator=4 storage=LOCAL
TURN x 3
PARTITION 3
TURN x 10
LOSE_VOLUME
LOSE_VOLUME 1
TURN x 60
