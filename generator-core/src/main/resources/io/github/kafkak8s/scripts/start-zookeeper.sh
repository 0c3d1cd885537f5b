#!/bin/sh
# Gives this server its id, and runs ZooKeeper.
set -eu
# Without a trap, process 1 ignores the order to stop.
trap 'exit 143' TERM
@NO_RESTART@
/bin/sh @CONFIG_DIR@/refuse-copy.sh
echo "$((${POD_NAME##*-} + 1))" >/data/myid
#@if CERTIFICATES
/bin/sh @CONFIG_DIR@/certificates.sh
/bin/sh @CONFIG_DIR@/certificates.sh watch &
#@end
@JVM_OPTIONS@
export JMXDISABLE=true
#@ ZooKeeper runs as a child, because nothing in a container can kill process 1. A JVM as process 1 would also miss an early SIGTERM.
set +e
zkServer.sh start-foreground @CONFIG_DIR@/zoo.cfg &
zookeeper=$!
trap 'kill "$zookeeper"' TERM
wait "$zookeeper"
code=$?
while kill -0 "$zookeeper" 2>/dev/null; do sleep 1; done
exit "$code"
