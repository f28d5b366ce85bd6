# The checker's fault: an operator was shown Kubernetes as it was 3 s before. Since then the containers of two members that die at each
# start had been started once more, and ran for a moment.
seed 60001845
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=40 mended=true nodes=5 operator=4 storage=NETWORK
BREAK 1
BREAK 4
BREAK
UNTIL 0 1 45
PARTITION 27
TURN x 9
STALE_LOOKS 0 3 1
INTERRUPT 0 0 87
TURN x 10
HEAL_ALL
OUT_OF_SERVICE 4
TURN x 2
