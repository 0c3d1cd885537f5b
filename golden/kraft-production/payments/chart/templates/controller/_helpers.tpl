{{- define "kafka-k8s.payments.controller.defaultAffinity" -}}
{{- /* Separation of the controller pods */}}
{{- if ne .Values.controller.podAntiAffinity "none" }}
affinity:
  podAntiAffinity:
    {{- if eq .Values.controller.podAntiAffinity "preferred" }}
    preferredDuringSchedulingIgnoredDuringExecution:
    - podAffinityTerm:
        labelSelector:
          matchLabels:
            {{- include "kafka-k8s.payments.controller.selectorLabels" . | nindent 12 }}
        topologyKey: kubernetes.io/hostname
      weight: 100
    {{- end }}
    {{- if eq .Values.controller.podAntiAffinity "required" }}
    requiredDuringSchedulingIgnoredDuringExecution:
    - labelSelector:
        matchLabels:
          {{- include "kafka-k8s.payments.controller.selectorLabels" . | nindent 10 }}
      topologyKey: kubernetes.io/hostname
    {{- end }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.payments.controller.affinity" -}}
{{- include "kafka-k8s.payments.affinity" (list (include "kafka-k8s.payments.controller.defaultAffinity" .) .Values.controller.affinity) }}
{{- end }}

{{- define "kafka-k8s.payments.controller.labels" -}}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- include "kafka-k8s.payments.controller.selectorLabels" . | nindent 0 }}
helm.sh/chart: {{ include "kafka-k8s.payments.chart" . }}
{{- include "kafka-k8s.payments.entries" (list 0 .Values.commonLabels) }}
{{- end }}

{{- define "kafka-k8s.payments.controller.selectorLabels" -}}
app.kubernetes.io/component: controller
app.kubernetes.io/instance: {{ include "kafka-k8s.payments.fullname" . | quote }}
app.kubernetes.io/name: kafka
{{- end }}

{{- define "kafka-k8s.payments.controller.facts.properties" -}}
cluster-id={{ include "kafka-k8s.payments.clusterId" . }}
format=3
node-ids=1000
offers=9093 PLAINTEXT;User:
uses=9093 PLAINTEXT
{{ end -}}

{{- define "kafka-k8s.payments.controller.jmx-exporter.yaml" -}}
# Rendered by kafka-k8s: a small allow-list; a series for each partition makes scrapes slow.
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

{{- define "kafka-k8s.payments.controller.ready.sh" -}}
#!/bin/sh
# Ready means: since it started, this controller has caught up with the quorum, and it still answers.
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
if ! answer=$(timeout 50 /opt/kafka/bin/kafka-metadata-quorum.sh --bootstrap-controller "$host:9093" describe --replication 2>&1); then
  why=$(echo "$answer" | grep -v WARN | head -n 1)
  echo "Kafka does not answer${why:+: $why}"
  exit 1
fi
echo "$answer" | awk -v id="$id" -v node=",$id," '
$1 == id && $7 != "Observer" { lag = $4; found = 1 }
END { if (!found || lag >= 100) { print "not yet in the quorum, or " lag " records behind"; exit 1 } }' || exit 1
rm -f /run/kafka/silent
touch /run/kafka/in-sync
{{ end -}}

{{- define "kafka-k8s.payments.controller.server.properties" -}}
# Rendered by kafka-k8s. start.sh adds node.id.

# Coordination
process.roles=controller
controller.quorum.voters=1000@{{ include "kafka-k8s.payments.fullname" . }}-controller-0.{{ include "kafka-k8s.payments.fullname" . }}-controller-headless.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}:9093,1001@{{ include "kafka-k8s.payments.fullname" . }}-controller-1.{{ include "kafka-k8s.payments.fullname" . }}-controller-headless.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}:9093,1002@{{ include "kafka-k8s.payments.fullname" . }}-controller-2.{{ include "kafka-k8s.payments.fullname" . }}-controller-headless.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}:9093
controller.listener.names=CONTROLLER
controller.quorum.auto.join.enable=true

# Listeners
listeners=CONTROLLER://:9093
listener.security.protocol.map=REPLICATION:PLAINTEXT,CLIENT:PLAINTEXT,CONTROLLER:PLAINTEXT

# Storage
log.dirs=/var/lib/kafka/data/logs

# Replication
default.replication.factor={{ include "kafka-k8s.payments.replicationFactor" (list . "default.replication.factor") }}
min.insync.replicas={{ include "kafka-k8s.payments.minInsyncReplicas" (list . "min.insync.replicas" "default.replication.factor") }}
offsets.topic.replication.factor={{ include "kafka-k8s.payments.replicationFactor" (list . "offsets.topic.replication.factor") }}
transaction.state.log.replication.factor={{ include "kafka-k8s.payments.replicationFactor" (list . "transaction.state.log.replication.factor") }}
transaction.state.log.min.isr={{ include "kafka-k8s.payments.minInsyncReplicas" (list . "transaction.state.log.min.isr" "transaction.state.log.replication.factor") }}
share.coordinator.state.topic.replication.factor={{ include "kafka-k8s.payments.replicationFactor" (list . "share.coordinator.state.topic.replication.factor") }}
share.coordinator.state.topic.min.isr={{ include "kafka-k8s.payments.minInsyncReplicas" (list . "share.coordinator.state.topic.min.isr" "share.coordinator.state.topic.replication.factor") }}
{{- /* Broker settings */}}
{{- if include "kafka-k8s.payments.controller.settings" . | fromJson }}

# Settings of the description
{{- end }}
{{- range $name, $value := include "kafka-k8s.payments.controller.settings" . | fromJson }}
{{ $name }}={{ $value }}
{{- end }}
{{ end -}}

{{- define "kafka-k8s.payments.controller.start.sh" -}}
#!/bin/sh
# Completes server.properties with what differs between the pods, and runs Kafka.
set -eu
# Without a trap, process 1 ignores the order to stop.
trap 'exit 143' TERM
# An emptyDir survives a restart of the container.
rm -f /run/kafka/in-sync
config=/run/kafka/server.properties
{
  cat /etc/kafka-k8s/server.properties
  echo
  echo "# This pod"
  echo "node.id=$((1000 + ${POD_NAME##*-}))"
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
/opt/kafka/bin/kafka-storage.sh format --cluster-id {{ include "kafka-k8s.payments.clusterId" . }} --config "$config" --ignore-formatted

# Set here and not in the container: there, each tool run with kubectl exec would use them too.
{{- if .Values.metrics.enabled }}
agent=$([ ! -f /opt/jmx-exporter/jmx_prometheus_javaagent.jar ] || echo "-javaagent:/opt/jmx-exporter/jmx_prometheus_javaagent.jar=9404:/etc/kafka-k8s/jmx-exporter.yaml")
{{- end }}
export KAFKA_HEAP_OPTS="-Xms{{ include "kafka-k8s.payments.heap" (list .Values.controller 50) }}m -Xmx{{ include "kafka-k8s.payments.heap" (list .Values.controller 50) }}m -XX:+ExitOnOutOfMemoryError"
export KAFKA_LOG4J_OPTS="-Dlog4j2.configurationFile=/etc/kafka-k8s/log4j2.yaml"
{{- if .Values.metrics.enabled }}
export KAFKA_OPTS="$agent"
{{- end }}
# No -loggc: its files would grow in an emptyDir.
export EXTRA_ARGS="-name kafkaServer"
set +e
/opt/kafka/bin/kafka-server-start.sh "$config" &
kafka=$!
trap 'kill "$kafka"' TERM
wait "$kafka"
code=$?
while kill -0 "$kafka" 2>/dev/null; do sleep 1; done
exit "$code"
{{ end -}}

{{- define "kafka-k8s.payments.controller.stop.sh" -}}
#!/bin/sh
# Before this server stops: waits, for 600 seconds at most, until the others are a majority without it.
. /etc/kafka-k8s/functions.sh
# A server that hangs does not hear the order to stop.
if [ -f /run/kafka/in-sync ] && [ -f /run/kafka/silent ] && ! answers localhost; then kill_server; exit 0; fi
[ ! -f /run/kafka/in-sync ] || echo stops >/run/kafka/in-sync
may_stop() { others 2; }
# The pod knows its own name from /etc/hosts, even when its Service is gone.
reachable() { for _ in 1 2 3; do timeout 5 bash -c ": </dev/tcp/$host/9093 </dev/tcp/${host#*.}/9093" 2>/dev/null && return; sleep 1; done; return 1; }
end=$(($(up) + 600))
while [ -f /run/kafka/in-sync ] && [ "$(up)" -lt "$end" ] && reachable && ! may_stop; do sleep 2; done
# Brokers that stop at the same time cannot leave without this server.
sleep 15
{{ end -}}
