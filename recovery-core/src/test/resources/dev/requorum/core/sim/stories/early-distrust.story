# It shows this mistake: the former CA is dropped while a member still presents its certificate.
seed 78
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=5 operator=0 storage=LOCAL
TURN                 # operator A takes a turn
NEW_CA               # the owner asks for a new CA
EMPTY_VOLUME 2       # the files of member 2 are deleted
DAMAGE_WAL 1         # the WAL of member 1 is damaged
