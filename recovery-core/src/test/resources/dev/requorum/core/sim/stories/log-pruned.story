# It shows this mistake: retention keeps only the log that continues the newest backup.
seed 1
setup size=1 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=9 storage=LOCAL
KEEP_LOG             # the owner asks for backups and a continuous log
TURN x 5             # operator A takes a turn
SKIP_HOURS 2         # 2 quiet hours pass, if all is well
TURN                 # operator A takes a turn
