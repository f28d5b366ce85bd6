# It shows this mistake: a member with bad data is replaced in mode Never.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=9 storage=LOCAL
READ_DISKS           # the operator reads disks, and compares hashes
MODE 2               # the mode is NEVER
DAMAGE_DATABASE      # the database of member 0 is damaged
