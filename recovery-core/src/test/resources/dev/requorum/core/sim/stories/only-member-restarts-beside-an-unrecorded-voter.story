# never ended well: NoSurvivor: demo-0 cannot tell their data's age before they see a leader. Start more members until a majority runs, or choose the survivor
seed 14000964
setup size=1 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=5 mended=false nodes=2 operator=0 storage=NETWORK
ADD_VOTER 2          # somebody adds a voter elsewhere, which starts once
TURN x 2             # operator A takes a turn
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
BRING_BACK           # the disk that member 0 had is found, and has a volume and a claim again
