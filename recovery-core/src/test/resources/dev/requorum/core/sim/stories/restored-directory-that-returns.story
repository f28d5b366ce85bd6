# No fault but the checker's: the later writes are in the very directory in which the rebuild goes on.
seed 710014931
setup size=1 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=2 operator=1 storage=NETWORK
READ_DISKS           # the operator reads disks, and compares hashes
KEEP_LOG             # the owner asks for backups and a continuous log
TURN x 4             # operator A takes a turn
EMPTY_VOLUME         # the files of member 0 are deleted
UNTIL 0 0 45         # operator A takes turns until the recovery comes to Abandon, 45 at most
LOSE_BUCKET          # the bucket is deleted
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
UNTIL 0 4 60         # operator A takes turns until the recovery comes to Adopt, 60 at most
BRING_BACK           # the disk that member 0 had is found, and has a volume and a claim again
