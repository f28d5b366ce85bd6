# told to have lost at least 1009 revisions, but lost 3
seed 67301640
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=3 operator=1 storage=NETWORK
KEEP_LOG             # the owner asks for backups and a continuous log
UNTIL_LOG            # operator A takes turns until the pod of the log follows a member
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
LOSE_VOLUME 3        # pod and claim of member 3 are deleted by force
TURN 1 x 2           # operator B takes a turn
EXPIRE               # all certificates expire
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 4        # pod and claim of member 4 are deleted by force
UNTIL 0 4 20         # operator A takes turns until the recovery comes to Adopt, 20 at most
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
UNTIL 0 8 30         # operator A takes turns until the recovery comes to scaling out, 30 at most
BACK_UP              # a backup is taken, if there is a quorum
DAMAGE_BACKUP        # the backup that has 0 later ones is damaged
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
