# The product's fault: a node that was tainted as out of service counted as off at once. It still reported that a member's container
# ran there, which would have been a majority with the survivor.
seed 223725706
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=3 operator=2 storage=LOCAL
KILL 1
BREAK
BURN 2
TURN
UNTIL 0 6 45
OUT_OF_SERVICE
TURN x 2
