# It shows this mistake: a restore brings back the logins that were revoked since the backup.
seed 716
setup size=1 strategy=RESTORE mode=AUTOMATIC openEarly=false busy=100 mended=true nodes=11 operator=9 storage=LOCAL
BACK_UP              # a backup is taken, if there is a quorum
REVOKE_LOGINS        # a rotation takes the former logins back, if all is well
LOSE_VOLUME          # pod and claim of member 0 are deleted by force
TURN                 # operator A takes a turn
