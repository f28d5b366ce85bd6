# never ended well, although a voter's data is left: MemberListUnusable: No quorum confirmed the member list: no member confirms the membership
seed 26000780
setup size=2 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=false nodes=2 operator=1 storage=NETWORK
BACK_UP              # a backup is taken, if there is a quorum
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
TURN x 28            # operator A takes a turn
INTERRUPT 0 1 60     # operator A will be interrupted: right before Kubernetes is looked at the connection breaks
TURN x 9             # operator A takes a turn
DAMAGE_DATABASE 1    # the database of member 1 is damaged
WIPE 1               # machine 1 is off, and its disks are replaced by empty ones
