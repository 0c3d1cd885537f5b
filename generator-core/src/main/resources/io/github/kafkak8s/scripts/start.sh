#!/bin/sh
# Completes server.properties with what differs between the pods, and runs Kafka.
set -eu
# Without a trap, process 1 ignores the order to stop.
trap 'exit 143' TERM
@NO_RESTART@
/bin/sh @CONFIG_DIR@/refuse-copy.sh
# An emptyDir survives a restart of the container.
rm -f @IN_SYNC@
config=@RUN_DIR@/server.properties
#@if ADVERTISES
host="$POD_NAME@DOMAIN@"
#@end
#@if RACK_IS_ZONE
#@ While only some brokers have a rack, Kafka's tools assign no replicas. With ZooKeeper, Kafka itself refuses too.
#@if ZONE_IN_FILE
zone="$(cat @ZONE_FILE@)"
#@else
zone="$@ZONE_VARIABLE@"
#@end
if [ -z "$zone" ]; then
  echo "The node of $POD_NAME has no label topology.kubernetes.io/zone, so broker.rack would be empty." >&2
  echo "All brokers of a cluster must have a rack, or none: label the node." >&2
  exit 1
fi
#@end
{
  cat @CONFIG_DIR@/server.properties
  echo
  echo "# This pod"
@POD_SETTINGS@
} >"$config"
#@if COMBINED
#@ Kafka takes the last value of a key. guard.sh compares the lines above "This pod" with the ConfigMap, so they must stay.
@NO_RESTART@ It turns a pod that is not a voter into a plain broker.
grep -Eq "^controller[.]quorum[.]voters=(.*,)?@ID@@" "$config" || { plain=$(sed -En 's/^(process[.]roles=broker),controller$/\1/p; /^(advertised[.])?listeners=/s/,CONTROLLER(_TLS)?:[^,]*//gp' "$config"); echo "$plain" >>"$config"; }
#@end
#@if CERTIFICATES
/bin/sh @CONFIG_DIR@/certificates.sh
/bin/sh @CONFIG_DIR@/certificates.sh watch &
#@end
#@if MIGRATING_CONTROLLER
#@ Controllers share the settings of brokers that still keep ACLs in ZooKeeper. With that authorizer, they would not store new ACLs.
sed -i 's/@ZOOKEEPER_AUTHORIZER@/@KRAFT_AUTHORIZER@/' "$config"
#@end
@DATA_FOLDERS@
@LOGINS@
@NO_RESTART@
. @CONFIG_DIR@/guard.sh; before_format
#@if KRAFT
@KAFKA_STORAGE@ format @CLUSTER_ID_OPTION@ --config "$config" --ignore-formatted
#@end

# Set here and not in the container: there, each tool run with kubectl exec would use them too.
#@if JAVA_AGENT
#@ A pod that was created before metrics were turned on lacks these files. If its container restarts, Kafka runs without the agent.
#@if OWN_RULES
agent=$([ ! -f @AGENT@ ] || [ ! -d @OWN_RULES_DIR@ ] || echo "-javaagent:@AGENT@=@METRICS_PORT@:@RULES@")
#@else
agent=$([ ! -f @AGENT@ ] || echo "-javaagent:@AGENT@=@METRICS_PORT@:@RULES@")
#@end
#@end
@JVM_OPTIONS@
# No -loggc: its files would grow in an emptyDir.
export EXTRA_ARGS="-name kafkaServer"
@NO_RESTART@
await_others
#@ Kafka runs as a child, because nothing in a container can kill process 1. A JVM as process 1 would also miss an early SIGTERM.
set +e
@KAFKA_SERVER_START@ "$config" &
kafka=$!
trap 'kill "$kafka"' TERM
wait "$kafka"
code=$?
#@if BROKER
#@ BrokerServer.shutdown waits five minutes for the controllers.
# A broker that stops asks the controllers first. Where a whole cluster stops, the last ones would ask for minutes.
answers() { timeout 2 bash -c ": </dev/tcp/$1" 2>/dev/null; }
asks_in_vain() {
#@if WITH_ZOOKEEPER
#@ After the broker has closed its port, a request handler or the controller can still wait for ZooKeeper, without a time limit.
#@ So a closed port spares the broker only while it writes its logs to the disk, which LogManager does in threads of this name.
@NO_RESTART@
  ! grep -qs '^log-closing' "/proc/$kafka"/task/*/comm ||
#@end
  answers localhost/@REPLICATION_PORT@ || return 1
  all=0 up=0 servers=$(sed -En 's/^(controller.quorum.voters|zookeeper.connect)=//p' "$config")
#@if WITH_ZOOKEEPER
#@ During the move to KRaft, the settings also list controllers. A broker with a closed port no longer needs them.
@NO_RESTART@
  answers localhost/@REPLICATION_PORT@ || servers=$(sed -n 's/^zookeeper.connect=//p' "$config")
#@end
  for server in $(echo "${servers%%/*}" | tr , ' '); do
    all=$((all + 1)) server=${server#*@}
    ! answers "${server%:*}/${server#*:}" || up=$((up + 1))
  done
  [ $((up * 2)) -le "$all" ]
}
#@ The broker is killed when 20 checks in a row, at least a second apart, find no quorum.
looks=0
while kill -0 "$kafka" 2>/dev/null; do
  if asks_in_vain; then looks=$((looks + 1)); else looks=0; fi
  [ "$looks" -lt 20 ] || kill -9 "$kafka"
  sleep 1
done
#@else
while kill -0 "$kafka" 2>/dev/null; do sleep 1; done
#@end
exit "$code"
