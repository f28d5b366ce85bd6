# The product's fault: the survivor had not seen that a member was removed, and so took the quorum for lost while another voter ran.
# That one knew of the removal, and the two were a majority. The survivor is alone only where no other voter may be alive.
seed 39077420
setup size=4 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=false nodes=6 operator=1 storage=LOCAL
INTERRUPT 0 4 44
LOSE_VOLUME 1
LOSE_VOLUME 2
TURN 1
BREAK 3
TURN x 3
TURN 1 x 17
TURN x 6
