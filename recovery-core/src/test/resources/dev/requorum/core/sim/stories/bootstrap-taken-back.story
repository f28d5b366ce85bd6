# It shows this mistake: the claim of a bootstrap that failed counts as data.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=5 mended=true nodes=3 operator=2 storage=LOCAL
