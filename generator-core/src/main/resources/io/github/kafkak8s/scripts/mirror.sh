#!/bin/sh
# Rendered by kafka-k8s. "status" compares both clusters once, and "wait" until they are equal. The container calls "run".
set -eu
files=@CONFIG_DIR@
@NO_RESTART@
/bin/sh "$files/refuse-copy.sh"
logging="-Dlog4j.configuration=file:$files/log4j.properties -Dlog4j2.configurationFile=$files/log4j2.properties"
export LOG_DIR=/tmp/logs
#@if LOGIN
# Kafka puts the password between the quotes of a JAAS line as it is. A "$" could start a reference to a config provider.
@QUOTED_PASSWORD@=$(printf '%s\n' "$@PASSWORD@" |
  LC_ALL=C sed -e 's/[\\"]/\\&/g' -e 's/[$]/\\044/g' -e "s/$(printf '\r')/\\\\r/g" -e '$!s/$/\\n/' | tr -d '\n')
# Java decodes variables by the locale.
export @QUOTED_PASSWORD@ LC_ALL=C.UTF-8
#@end

compare() {
  export CLASSPATH="$files/@JAR@" KAFKA_LOG4J_OPTS="-Dlevel=OFF $logging"
  export KAFKA_HEAP_OPTS=-Xmx160m KAFKA_JVM_PERFORMANCE_OPTS="-XX:+UseSerialGC -XX:TieredStopAtLevel=1"
  exec @KAFKA_RUN_CLASS@ io.github.kafkak8s.mirror.Comparison "$1" "$files/mm2.properties"
}

case "${1:-}" in
  status | wait) compare "$1" ;;
  run)
    # MirrorMaker never restarts a connector that could not reach its cluster at the start.
    trap 'exit 0' TERM
    until compare reach & wait $!; do sleep 5 & wait $!; done
    # The rest of the memory is for the comparison.
    export KAFKA_HEAP_OPTS="-XX:MaxRAMPercentage=40 -XX:+ExitOnOutOfMemoryError" KAFKA_LOG4J_OPTS="-Dlevel=WARN $logging"
    exec @KAFKA_RUN_CLASS@ org.apache.kafka.connect.mirror.MirrorMaker "$files/mm2.properties"
    ;;
  *)
    echo "Usage: sh $0 status|wait" >&2
    exit 2
    ;;
esac
