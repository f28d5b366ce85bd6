# discarded the volume of demo-2, which has writes whose loss nobody has acknowledged
seed 1
setup size=3 strategy=RESTORE mode=AUTOMATIC openEarly=true busy=100 mended=true nodes=11 operator=9 storage=NETWORK
ISOLATE 1            # cut off with their machines: the members [0]
WAIT 6               # 6 seconds pass, and no operator looks
LOSE_VOLUME 1        # pod and claim of member 1 are deleted by force
LOSE_VOLUME 2        # pod and claim of member 2 are deleted by force
HEAL_ALL             # everybody reaches everybody again
TURN x 10            # operator A takes a turn
UNTIL_LEARNER x 2    # operator A takes turns until a learner is added
BRING_BACK_LATE 2    # the disk that member 2 lost before a rebuild is found, and has a claim again
TURN x 30            # operator A takes a turn
