# never ended well: WaitingGracePeriod: Waiting 3 s for an election, since demo-3 may know of a member that was removed
seed 30013908
setup size=5 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=40 mended=false nodes=11 operator=8 storage=NETWORK
PARTITION 8          # cut off from all others: machine 3
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 5             # operator A takes a turn
TURN 1               # operator B takes a turn
TURN                 # operator A takes a turn
DAMAGE_DATABASE      # the database of member 0 is damaged
DAMAGE_DATABASE 1    # the database of member 1 is damaged
TURN x 9             # operator A takes a turn
OUT_OF_SERVICE       # machine 0 is switched off and tainted out-of-service
TURN x 4             # operator A takes a turn
