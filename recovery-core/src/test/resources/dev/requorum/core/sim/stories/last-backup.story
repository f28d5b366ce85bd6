# It shows this mistake: retention deletes the backup that was just stored, too.
seed 6
setup size=5 strategy=FORCE_NEW_CLUSTER mode=APPROVE openEarly=true busy=5 mended=true nodes=5 operator=0 storage=NETWORK
KEEP_LOG             # the owner asks for backups and a continuous log
