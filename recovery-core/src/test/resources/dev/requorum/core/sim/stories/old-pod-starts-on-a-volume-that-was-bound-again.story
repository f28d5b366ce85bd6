# demo-0 is back under its old id with an empty disk
seed 12000807
setup size=5 strategy=RESTORE mode=APPROVE openEarly=true busy=40 mended=false nodes=3 operator=2 storage=NETWORK
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
BRING_BACK           # the disk that member 0 had is found, and has a volume and a claim again
PARTITION 5          # cut off from all others: machine 0, machine 2
DAMAGE_DATABASE      # the database of member 0 is damaged
TURN x 5             # operator A takes a turn
