# It shows this mistake: acts upon the first look that shows a loss.
seed 3
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=false nodes=5 operator=0 storage=LOCAL
DAMAGE_DATABASE 1    # the database of member 1 is damaged
EMPTY_VOLUME         # the files of member 0 are deleted
