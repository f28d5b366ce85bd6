# cut the StatefulSet to [0, 0) although etcd or Kubernetes spoke for a majority that may be alive
seed 13001057
setup size=5 strategy=FORCE_NEW_CLUSTER mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=3 operator=0 storage=ZONAL
READ_DISKS           # the operator reads disks, and compares hashes
KEEP_LOG             # the owner asks for backups and a continuous log
WAIT 15              # 15 seconds pass, and no operator looks
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
DAMAGE_DATABASE      # the database of member 0 is damaged
DAMAGE_DATABASE 1    # the database of member 1 is damaged
UNTIL_LOG            # operator A takes turns until the pod of the log follows a member
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
UNTIL 0 4 60         # operator A takes turns until the recovery comes to Adopt, 60 at most
UNTIL 0 8 30         # operator A takes turns until the recovery comes to scaling out, 30 at most
RESIZE 1             # 1 members are asked for
BURN                 # machine 0 burns: its node is deleted, and another one comes
TURN                 # operator A takes a turn
POWER_ON             # machine 0 is on and known to Kubernetes
TURN x 8             # operator A takes a turn
DAMAGE_DATABASE      # the database of member 0 is damaged
DAMAGE_DATABASE 3    # the database of member 3 is damaged
WAIT 1               # 1 seconds pass, and no operator looks
TURN x 17            # operator A takes a turn
