# It shows this mistake: the initial cluster names all members for good: an emptied one rejoins.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=3 operator=2 storage=LOCAL
