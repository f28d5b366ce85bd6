# two clusters take writes
seed 84933219
setup size=3 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=true busy=5 mended=true nodes=11 operator=1 storage=ZONAL
READ_DISKS           # the operator reads disks, and compares hashes
KEEP_LOG             # the owner asks for backups and a continuous log
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
UNTIL 0 8 30         # operator A takes turns until the recovery comes to scaling out, 30 at most
KILL                 # the etcd of member 0 is killed
DAMAGE_DATABASE 2    # the database of member 2 is damaged
EMPTY_VOLUME 1       # the files of member 1 are deleted
TURN x 26            # operator A takes a turn
TURN 1 x 20          # operator B takes a turn
TURN x 6             # operator A takes a turn
KILL_RESTORES 1      # the next 1 restores are killed in the middle
TURN x 2             # operator A takes a turn
GRACE 4              # the grace period is 4 s
ISOLATE 7            # cut off with their machines: the members [0, 1, 2]
DRAIN 1              # machine 1 is drained: its pods are to run elsewhere
DRAIN                # machine 0 is drained: its pods are to run elsewhere
DRAIN 2              # machine 2 is drained: its pods are to run elsewhere
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
TURN x 39            # operator A takes a turn
