# The call-off could not read the initial cluster, and left the members pointed to the directory that it gave up.
seed 700009359
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=40 mended=true nodes=11 operator=7 storage=ZONAL
READ_DISKS           # the operator reads disks, and compares hashes
KEEP_LOG             # the owner asks for backups and a continuous log
UNTIL_LOG            # operator A takes turns until the pod of the log follows a member
EMPTY_VOLUME 1       # the files of member 1 are deleted
DAMAGE_DATABASE      # the database of member 0 is damaged
TURN x 12            # operator A takes a turn
TURN 1 x 7           # operator B takes a turn
TURN x 14            # operator A takes a turn
TURN 1 x 2           # operator B takes a turn
HIDE 4               # Kubernetes does not tell of its INITIAL_CLUSTER
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
UNTIL 0 2 60         # operator A takes turns until the recovery comes to Stop, 60 at most
