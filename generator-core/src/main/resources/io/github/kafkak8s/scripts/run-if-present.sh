#@ The command of a probe or a hook. A rollback of a release can remove the script while the pods keep running.
[ ! -f @SCRIPT@ ] || exec /bin/sh @SCRIPT@
