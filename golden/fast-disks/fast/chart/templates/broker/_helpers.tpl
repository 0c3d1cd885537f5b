{{- define "kafka-k8s.fast.broker.defaultAffinity" -}}
affinity:
  podAffinity:
    preferredDuringSchedulingIgnoredDuringExecution:
    - podAffinityTerm:
        labelSelector:
          matchLabels:
            {{- include "kafka-k8s.fast.zookeeper.selectorLabels" . | nindent 12 }}
        topologyKey: kubernetes.io/hostname
      weight: 10
    - podAffinityTerm:
        labelSelector:
          matchLabels:
            app.kubernetes.io/part-of: shop
        topologyKey: kubernetes.io/hostname
      weight: 1
  {{- /* Separation of the broker pods */}}
  {{- if ne .Values.podAntiAffinity "none" }}
  podAntiAffinity:
    {{- if eq .Values.podAntiAffinity "required" }}
    requiredDuringSchedulingIgnoredDuringExecution:
    - labelSelector:
        matchLabels:
          {{- include "kafka-k8s.fast.broker.selectorLabels" . | nindent 10 }}
      topologyKey: kubernetes.io/hostname
    {{- end }}
    {{- if eq .Values.podAntiAffinity "preferred" }}
    preferredDuringSchedulingIgnoredDuringExecution:
    - podAffinityTerm:
        labelSelector:
          matchLabels:
            {{- include "kafka-k8s.fast.broker.selectorLabels" . | nindent 12 }}
        topologyKey: kubernetes.io/hostname
      weight: 100
    {{- end }}
  {{- end }}
{{- end }}

{{- define "kafka-k8s.fast.broker.affinity" -}}
{{- include "kafka-k8s.fast.affinity" (list (include "kafka-k8s.fast.broker.defaultAffinity" .) .Values.affinity) }}
{{- end }}

{{- define "kafka-k8s.fast.broker.labels" -}}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- include "kafka-k8s.fast.broker.selectorLabels" . | nindent 0 }}
helm.sh/chart: {{ include "kafka-k8s.fast.chart" . }}
{{- include "kafka-k8s.fast.entries" (list 0 .Values.commonLabels) }}
{{- end }}

{{- define "kafka-k8s.fast.broker.selectorLabels" -}}
app.kubernetes.io/component: broker
app.kubernetes.io/instance: {{ include "kafka-k8s.fast.fullname" . | quote }}
app.kubernetes.io/name: kafka
{{- end }}

{{- define "kafka-k8s.fast.broker.facts.properties" -}}
format=3
node-ids=0
offers=9091 PLAINTEXT;9092 PLAINTEXT;User:;the listener CLIENT
uses=9091 PLAINTEXT
{{ end -}}

{{- define "kafka-k8s.fast.broker.jmx-exporter.yaml" -}}
# Rendered by kafka-k8s: a small allow-list; a series for each partition makes scrapes slow.
hostPort: 127.0.0.1:5555
lowercaseOutputName: true
includeObjectNames:
  - kafka.controller:type=ControllerStats,name=UncleanLeaderElectionsPerSec
  - kafka.controller:type=KafkaController,name=*
  - kafka.log:type=LogManager,name=OfflineLogDirectoryCount
  - kafka.network:type=RequestChannel,name=RequestQueueSize
  - kafka.network:type=RequestMetrics,name=TotalTimeMs,request=*
  - kafka.network:type=SocketServer,name=NetworkProcessorAvgIdlePercent
  - kafka.server:type=BrokerTopicMetrics,name=*
  - kafka.server:type=KafkaServer,name=BrokerState
  - kafka.server:type=KafkaRequestHandlerPool,name=RequestHandlerAvgIdlePercent
  - kafka.server:type=ReplicaManager,name=*
  - kafka.server:type=raft-metrics
  - java.lang:type=Memory
  - java.lang:type=GarbageCollector,name=*
rules:
  - pattern: kafka.(\w+)<type=(\w+), name=(\w+)PerSec><>Count
    name: kafka_$1_$2_$3_total
    type: COUNTER
    cache: true
  - pattern: kafka.(\w+)<type=(\w+), name=(\w+)><>Value
    name: kafka_$1_$2_$3
    type: GAUGE
    cache: true
  - pattern: kafka.server<type=KafkaRequestHandlerPool, name=(\w+)><>OneMinuteRate
    name: kafka_server_kafkarequesthandlerpool_$1
    type: GAUGE
    cache: true
  - pattern: kafka.network<type=RequestMetrics, name=TotalTimeMs, request=(\w+)><>(Mean|99thPercentile)
    name: kafka_network_requestmetrics_totaltimems
    type: GAUGE
    cache: true
    labels:
      request: $1
      statistic: $2
  - pattern: kafka.server<type=raft-metrics><>([a-z-]+)
    name: kafka_server_raft_$1
    type: GAUGE
    cache: true
  - pattern: java.lang<type=Memory><HeapMemoryUsage>(used|max)
    name: jvm_heap_memory_$1_bytes
    type: GAUGE
    cache: true
  - pattern: java.lang<(?:type=GarbageCollector, )?name=([\w ]+)(?:, type=GarbageCollector)?><>(CollectionTime|CollectionCount)
    name: jvm_gc_$2_total
    type: COUNTER
    cache: true
    labels:
      collector: $1
{{ end -}}

{{- define "kafka-k8s.fast.broker.ready.sh" -}}
#!/bin/sh
# Ready means: since it started, this broker has been in the ISR of every partition that it has, and it still answers.
# Kafka's tools tell the first: a file remembers it, so that later probes start no JVM. To go on regardless: touch /run/kafka/in-sync
. /etc/kafka-k8s/functions.sh
if [ -f /run/kafka/in-sync ]; then
  # If no other answers either, all are busy, and clients need an address.
  if answers localhost || ! others 1; then rm -f /run/kafka/silent; exit 0; fi
  [ -f /run/kafka/silent ] || up >/run/kafka/silent
  silence=$(($(up) - $(cat /run/kafka/silent)))
  echo "Kafka has not answered for $silence seconds"
  # Text in that file means that the pod stops: Kafka may close its port long before it ends.
  if [ "$silence" -ge 300 ] && [ ! -s /run/kafka/in-sync ]; then kill_server; fi
  exit 1
fi
if ! answer=$(timeout 50 /opt/kafka/bin/kafka-topics.sh --bootstrap-server "$host:9091" --describe --under-replicated-partitions 2>&1); then
  why=$(echo "$answer" | grep -v WARN | head -n 1)
  echo "Kafka does not answer${why:+: $why}"
  exit 1
fi
echo "$answer" | awk -v id="$id" -v node=",$id," '
$7 == "Replicas:" && index("," $8 ",", node) && !index("," $10 ",", node) { n++; example = $2 "-" $4 }
END { if (n) { print "not yet in sync: " n " partitions, such as " example; exit 1 } }' || exit 1
rm -f /run/kafka/silent
touch /run/kafka/in-sync
{{ end -}}

{{- define "kafka-k8s.fast.broker.server.properties" -}}
# Rendered by kafka-k8s. start.sh adds broker.id and advertised.listeners.

# Coordination
zookeeper.connect={{ include "kafka-k8s.fast.fullname" . }}-zookeeper-0.{{ include "kafka-k8s.fast.fullname" . }}-zookeeper-headless.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}:2181,{{ include "kafka-k8s.fast.fullname" . }}-zookeeper-1.{{ include "kafka-k8s.fast.fullname" . }}-zookeeper-headless.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}:2181,{{ include "kafka-k8s.fast.fullname" . }}-zookeeper-2.{{ include "kafka-k8s.fast.fullname" . }}-zookeeper-headless.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}:2181
zookeeper.connection.timeout.ms={{ get (include "kafka-k8s.fast.config" . | fromJson) "zookeeper.connection.timeout.ms" | default "60000" }}

# Listeners
listeners=REPLICATION://:9091,CLIENT://:9092
listener.security.protocol.map=REPLICATION:PLAINTEXT,CLIENT:PLAINTEXT
inter.broker.listener.name=REPLICATION

# Storage
log.dirs=/var/lib/kafka/data/logs

# Replication
default.replication.factor={{ include "kafka-k8s.fast.replicationFactor" (list . "default.replication.factor") }}
min.insync.replicas={{ include "kafka-k8s.fast.minInsyncReplicas" (list . "min.insync.replicas" "default.replication.factor") }}
offsets.topic.replication.factor={{ include "kafka-k8s.fast.replicationFactor" (list . "offsets.topic.replication.factor") }}
transaction.state.log.replication.factor={{ include "kafka-k8s.fast.replicationFactor" (list . "transaction.state.log.replication.factor") }}
transaction.state.log.min.isr={{ include "kafka-k8s.fast.minInsyncReplicas" (list . "transaction.state.log.min.isr" "transaction.state.log.replication.factor") }}
{{- /* Broker settings */}}
{{- if include "kafka-k8s.fast.settings" . | fromJson }}

# Settings of the description
{{- end }}
{{- range $name, $value := include "kafka-k8s.fast.settings" . | fromJson }}
{{ $name }}={{ $value }}
{{- end }}
{{ end -}}

{{- define "kafka-k8s.fast.broker.start.sh" -}}
#!/bin/sh
# Completes server.properties with what differs between the pods, and runs Kafka.
set -eu
# Without a trap, process 1 ignores the order to stop.
trap 'exit 143' TERM
# An emptyDir survives a restart of the container.
rm -f /run/kafka/in-sync
config=/run/kafka/server.properties
host="$POD_NAME.{{ include "kafka-k8s.fast.fullname" . }}-broker-headless.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}"
{
  cat /etc/kafka-k8s/server.properties
  echo
  echo "# This pod"
  echo "broker.id=${POD_NAME##*-}"
  echo "advertised.listeners=REPLICATION://$host:9091,CLIENT://$host:9092"
} >"$config"
# Kafka would start on an empty folder beside its data without a word, and others would delete theirs.
dirs=$(sed -n 's/^log\.dirs=//p; s/^metadata\.log\.dir=//p' "$config" | tr -d ' ' | tr '\n' ,)
for dir in $(echo "$dirs" | tr , ' '); do
  [ ! -e "$dir/meta.properties" ] || continue
  for folder in /var/lib/kafka/data /var/lib/kafka/data/* /var/lib/kafka/data/*/*; do
    [ -e "$folder/meta.properties" ] || continue
    case ",$dirs" in *",$folder,"*) continue ;; esac
    set -- "$folder"/*-[0-9]*
    if [ -e "$1" ]; then
      echo "$POD_NAME is to use $dir, which is empty, but its partitions are in $folder." >&2
      echo "Name that folder in the description (logFolder, log.dirs), or move what it holds." >&2
      exit 1
    fi
  done
done

# Set here and not in the container: there, each tool run with kubectl exec would use them too.
export KAFKA_HEAP_OPTS="-Xms{{ include "kafka-k8s.fast.heap" (list .Values 50) }}m -Xmx{{ include "kafka-k8s.fast.heap" (list .Values 50) }}m -XX:+ExitOnOutOfMemoryError"
export KAFKA_LOG4J_OPTS="-Dlog4j.configuration=file:/etc/kafka-k8s/log4j.properties"
{{- if .Values.metrics.enabled }}
export KAFKA_JMX_OPTS="-Dcom.sun.management.jmxremote.host=127.0.0.1 -Dcom.sun.management.jmxremote.port=5555 -Dcom.sun.management.jmxremote.rmi.port=5555 -Djava.rmi.server.hostname=127.0.0.1 -Dcom.sun.management.jmxremote.authenticate=false -Dcom.sun.management.jmxremote.ssl=false"
{{- end }}
# No -loggc: its files would grow in an emptyDir.
export EXTRA_ARGS="-name kafkaServer"
set +e
/opt/kafka/bin/kafka-server-start.sh "$config" &
kafka=$!
trap 'kill "$kafka"' TERM
wait "$kafka"
code=$?
# A broker that stops asks the controllers first. Where a whole cluster stops, the last ones would ask for minutes.
answers() { timeout 2 bash -c ": </dev/tcp/$1" 2>/dev/null; }
asks_in_vain() {
  answers localhost/9091 || return 1
  all=0 up=0 servers=$(sed -En 's/^(controller.quorum.voters|zookeeper.connect)=//p' "$config")
  for server in $(echo "${servers%%/*}" | tr , ' '); do
    all=$((all + 1)) server=${server#*@}
    ! answers "${server%:*}/${server#*:}" || up=$((up + 1))
  done
  [ $((up * 2)) -le "$all" ]
}
looks=0
while kill -0 "$kafka" 2>/dev/null; do
  if asks_in_vain; then looks=$((looks + 1)); else looks=0; fi
  [ "$looks" -lt 20 ] || kill -9 "$kafka"
  sleep 1
done
exit "$code"
{{ end -}}

{{- define "kafka-k8s.fast.broker.stop.sh" -}}
#!/bin/sh
# Before this broker stops: waits, for 180 seconds at most, while a partition that it has in sync lacks another replica.
# To stop it at once: rm /run/kafka/in-sync
. /etc/kafka-k8s/functions.sh
# A server that hangs does not hear the order to stop.
if [ -f /run/kafka/in-sync ] && [ -f /run/kafka/silent ] && ! answers localhost; then kill_server; exit 0; fi
[ ! -f /run/kafka/in-sync ] || echo stops >/run/kafka/in-sync
# Whether each partition that this broker has in sync has all other replicas.
replaceable() {
  partitions=$(timeout $((end + 20 - $(up))) /opt/kafka/bin/kafka-topics.sh --bootstrap-server "$host:9091" --describe --under-replicated-partitions 2>&1) &&
    echo "$partitions" | awk -v id=",$id," '$7 == "Replicas:" && index("," $10 ",", id) { exit 1 }'
}
may_stop() { replaceable; }
# The pod knows its own name from /etc/hosts, even when its Service is gone.
reachable() { for _ in 1 2 3; do timeout 5 bash -c ": </dev/tcp/$host/9091 </dev/tcp/${host#*.}/9091" 2>/dev/null && return; sleep 1; done; return 1; }
end=$(($(up) + 160))
while [ -f /run/kafka/in-sync ] && [ "$(up)" -lt "$end" ] && reachable && ! may_stop; do sleep 2; done
{{ end -}}
