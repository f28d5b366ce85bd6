# The change is reverted, and made again after the rebuild.
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=0 mended=false nodes=11 operator=9 storage=NETWORK
LOSE_VOLUME 1
LOSE_VOLUME 2
EDIT_TEMPLATE 2
# Lasts: TemplateChanged
EDIT_TEMPLATE 1
UNTIL 0 8 100
EDIT_TEMPLATE 2
# Ends: rebuilt, with all writes
