{{- define "kafka-k8s.payments.broker.defaultAffinity" -}}
{{- /* Separation of the broker pods */}}
{{- if ne .Values.podAntiAffinity "none" }}
affinity:
  podAntiAffinity:
    {{- if eq .Values.podAntiAffinity "preferred" }}
    preferredDuringSchedulingIgnoredDuringExecution:
    - podAffinityTerm:
        labelSelector:
          matchLabels:
            {{- include "kafka-k8s.payments.broker.selectorLabels" . | nindent 12 }}
        topologyKey: kubernetes.io/hostname
      weight: 100
    {{- end }}
    {{- if eq .Values.podAntiAffinity "required" }}
    requiredDuringSchedulingIgnoredDuringExecution:
    - labelSelector:
        matchLabels:
          {{- include "kafka-k8s.payments.broker.selectorLabels" . | nindent 10 }}
      topologyKey: kubernetes.io/hostname
    {{- end }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.payments.broker.affinity" -}}
{{- include "kafka-k8s.payments.affinity" (list (include "kafka-k8s.payments.broker.defaultAffinity" .) .Values.affinity) }}
{{- end }}

{{- define "kafka-k8s.payments.broker.labels" -}}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- include "kafka-k8s.payments.broker.selectorLabels" . | nindent 0 }}
helm.sh/chart: {{ include "kafka-k8s.payments.chart" . }}
{{- include "kafka-k8s.payments.entries" (list 0 .Values.commonLabels) }}
{{- end }}

{{- define "kafka-k8s.payments.broker.selectorLabels" -}}
app.kubernetes.io/component: broker
app.kubernetes.io/instance: {{ include "kafka-k8s.payments.fullname" . | quote }}
app.kubernetes.io/name: kafka
{{- end }}

{{- define "kafka-k8s.payments.broker.facts.properties" -}}
cluster-id={{ include "kafka-k8s.payments.clusterId" . }}
format=3
node-ids=0
offers=9091 PLAINTEXT;9092 PLAINTEXT;User:;the listener CLIENT
uses=9091 PLAINTEXT
{{ end -}}

{{- define "kafka-k8s.payments.broker.ready.sh" -}}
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

{{- define "kafka-k8s.payments.broker.server.properties" -}}
# Rendered by kafka-k8s. start.sh adds node.id and advertised.listeners.

# Coordination
process.roles=broker
controller.quorum.voters=1000@{{ include "kafka-k8s.payments.fullname" . }}-controller-0.{{ include "kafka-k8s.payments.fullname" . }}-controller-headless.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}:9093,1001@{{ include "kafka-k8s.payments.fullname" . }}-controller-1.{{ include "kafka-k8s.payments.fullname" . }}-controller-headless.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}:9093,1002@{{ include "kafka-k8s.payments.fullname" . }}-controller-2.{{ include "kafka-k8s.payments.fullname" . }}-controller-headless.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}:9093
controller.listener.names=CONTROLLER

# Listeners
listeners=REPLICATION://:9091,CLIENT://:9092
listener.security.protocol.map=REPLICATION:PLAINTEXT,CLIENT:PLAINTEXT,CONTROLLER:PLAINTEXT
inter.broker.listener.name=REPLICATION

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
{{- if include "kafka-k8s.payments.settings" . | fromJson }}

# Settings of the description
{{- end }}
{{- range $name, $value := include "kafka-k8s.payments.settings" . | fromJson }}
{{ $name }}={{ $value }}
{{- end }}
{{ end -}}

{{- define "kafka-k8s.payments.broker.start.sh" -}}
#!/bin/sh
# Completes server.properties with what differs between the pods, and runs Kafka.
set -eu
# Without a trap, process 1 ignores the order to stop.
trap 'exit 143' TERM
# An emptyDir survives a restart of the container.
rm -f /run/kafka/in-sync
config=/run/kafka/server.properties
host="$POD_NAME.{{ include "kafka-k8s.payments.fullname" . }}-broker-headless.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}"
{
  cat /etc/kafka-k8s/server.properties
  echo
  echo "# This pod"
  echo "node.id=${POD_NAME##*-}"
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
/opt/kafka/bin/kafka-storage.sh format --cluster-id {{ include "kafka-k8s.payments.clusterId" . }} --config "$config" --ignore-formatted

# Set here and not in the container: there, each tool run with kubectl exec would use them too.
{{- if .Values.metrics.enabled }}
agent=$([ ! -f /opt/jmx-exporter/jmx_prometheus_javaagent.jar ] || echo "-javaagent:/opt/jmx-exporter/jmx_prometheus_javaagent.jar=9404:/etc/kafka-k8s/jmx-exporter.yaml")
{{- end }}
export KAFKA_HEAP_OPTS="-Xms{{ include "kafka-k8s.payments.heap" (list .Values 50) }}m -Xmx{{ include "kafka-k8s.payments.heap" (list .Values 50) }}m -XX:+ExitOnOutOfMemoryError"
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

{{- define "kafka-k8s.payments.broker.stop.sh" -}}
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
