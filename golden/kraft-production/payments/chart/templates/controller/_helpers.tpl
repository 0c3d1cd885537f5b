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

{{- define "kafka-k8s.payments.controller.functions.sh" -}}
#!/bin/sh
# The functions that the other scripts share.
host="$POD_NAME.{{ include "kafka-k8s.payments.fullname" . }}-controller-headless.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}"
id=$((1000 + ${POD_NAME##*-}))
export KAFKA_HEAP_OPTS="-Xms16m -Xmx160m -XX:+ExitOnOutOfMemoryError" KAFKA_JVM_PERFORMANCE_OPTS="-XX:+UseSerialGC -XX:TieredStopAtLevel=1"
export CLASSPATH=/etc/kafka-k8s/node.jar
up() { cut -d. -f1 /proc/uptime; }

# answers HOST: whether the server there sends a byte. A server that hangs accepts connections, too.
# This pod's server may also close the connection. For another host, a mesh's proxy does that when the server is down.
answers() {
  timeout 6 bash -c 'trap "" PIPE; exec 3<>"/dev/tcp/$1/9093" && { printf "\0\0\0\12\0\22\0\0\0\0\0\1\377\377" >&3; read -r -t 5 -n 1 -u 3 -d "" _ || { [ $? -le 128 ] && [ "$1" = localhost ]; }; }' - "$1" 2>/dev/null
}

hosts() { i=0; while [ $i -lt "$2" ]; do echo "$1-$i$3"; i=$((i + 1)); done; }
peers() { hosts {{ include "kafka-k8s.payments.fullname" . }}-controller 3 .{{ include "kafka-k8s.payments.fullname" . }}-controller-headless.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}; }
# others NUMBER [HOSTS]: whether so many of the other servers answer.
others() {
  missing=$1
  for other in ${2:-$(peers)}; do
    [ "$other" = "$host" ] || ! answers "$other" || missing=$((missing - 1))
    [ $missing -gt 0 ] || return 0
  done
  return 1
}

# Kafka's network threads answer a TLS handshake, even if its request handlers hang. A real request needs a JVM, so it is sent once a minute.
hangs() {
  tls=false
  $tls || return 1
  [ $(($(up) - $(cat /run/kafka/asked 2>/dev/null || echo -60))) -ge 60 ] || [ -f /run/kafka/silent ] || return 1
  up >/run/kafka/asked
  timeout 45 /opt/kafka/bin/kafka-run-class.sh io.github.kafkak8s.node.NodeTool hangs --bootstrap-controller "$host:9093" --id "$id" --peers "$(peers)" >/dev/null 2>&1
  [ $? -eq 10 ]
}

# A server that hangs hears no other signal. start.sh is its parent, and ends with it.
kill_server() {
  for stat in /proc/[0-9]*/stat; do
    { read -r pid name _ parent _ <"$stat"; } 2>/dev/null
    if [ "$name" = "(java)" ] && tr '\0' '\n' 2>/dev/null <"/proc/$parent/cmdline" | grep -q '/start[.]sh$'; then kill -9 "$pid"; fi
  done
}
{{ end -}}

{{- define "kafka-k8s.payments.controller.guard.sh" -}}
#!/bin/sh
# Protects the data of the cluster when Kafka starts. start.sh and ready.sh call these functions.
settings=/run/kafka/server.properties
setting() { sed -n "s/^$1=//p" "$settings" | tail -n 1 | tr -d ' '; }
log_dirs=$(setting 'log[.]dirs')
metadata_dir=$(setting 'metadata[.]log[.]dir')
metadata_dir=${metadata_dir:-${log_dirs%%,*}}
all_dirs=$(echo "$metadata_dir,$log_dirs" | tr , ' ')

# Under other controllers, Kafka would cut its metadata log, and lose its topics. Kafka itself notes the voters, also on brokers.
check_voters() {
  # In a migration from ZooKeeper, nodes start with other metadata on purpose.
  [ -z "$(setting 'zookeeper[.]connect')" ] || return 0
  noted=$(tr '{}' '\n\n' 2>/dev/null <"$metadata_dir/__cluster_metadata-0/quorum-state" | sed -n 's/^"voterId":\([0-9]*\)$/\1/p' | sorted)
  named=$(setting 'controller[.]quorum[.]voters' | tr , '\n' | cut -d@ -f1 | sorted)
  case $noted in "" | "$named") return 0 ;; esac
  # A dynamic quorum gains and loses voters, and Kafka's file may still list its first ones.
  for voter in $(echo "$noted" | tr , ' '); do case ",$named," in *",$voter,"*) return 0 ;; esac; done
  [ "$(echo "${ACCEPTED_VOTERS:-}" | tr -cs 0-9 '\n' | sed '/^$/d' | sorted)" != "$named" ] || return 0
  refusal="The data of $POD_NAME belongs to the controllers $noted, but its settings name the controllers $named. Kafka could lose all topics, so the disk is untouched."
  refusal="$refusal If the settings are wrong, revert the change of the controllers, and delete this pod."
  refusal="$refusal Only if $named have the metadata of all your topics, set the environment variable ACCEPTED_VOTERS=$named."
  [ ! -w /dev/termination-log ] || echo "$refusal" >/dev/termination-log
  echo "$refusal" >&2
  exit 1
}
sorted() { sort -n | tr '\n' , | sed 's/,$//'; }

# The volume keeps the last settings with which this pod was ready. If Kafka fails with newer ones, the next start uses the kept ones.
good=$metadata_dir/last-good.properties
rendered() { sed '/^# This pod$/,$d' "$settings"; }
# Older values of these settings could open a listener, admit a user, or hide or delete records.
fixed='listener|^ssl|sasl|authoriz|super[.]users|allow[.]everyone|principal|security|provider|roles|quorum|log[.]dirs?$|inter[.]broker|zookeeper|remote[.]log|^rsm[.]|^rlmm[.]'
fixed="$fixed|delegation|policy|retention|unclean|min[.]insync"

choose_settings() {
  rm -f /run/kafka/fell-back
  trap 'note_failure $?' EXIT
  grep -qs '^log[.]dirs=' "$good" && [ "$(rendered)" = "$(cat /run/kafka/failed 2>/dev/null)" ] || return 0
  changed=$({ rendered; cat "$good"; } | sed '/^# The next line restarts no pod when it changes.$/{N;d;}; /^#/d; /^$/d' | sort | uniq -u | cut -d= -f1 | sort -u | tr '\n' ' ')
  [ -n "$changed" ] || return 0
  if echo "$changed" | tr ' ' '\n' | grep -qE "$fixed"; then
    echo "Kafka has failed with new values of ${changed% }. This pod never goes back over such settings, so correct them, or revert the change." >&2
    return 0
  fi
  echo "Kafka has failed with new values of ${changed% }, and runs with its last good settings. See the error with kubectl logs --previous." \
    "Correct the settings, or revert the change. To try the same settings again, delete this pod." | tee /run/kafka/fell-back >&2
  { cat "$good"; sed -n '/^# This pod$/,$p' "$settings"; } >"$settings.new"
  mv "$settings.new" "$settings"
  # If the kept settings fail too, the new ones were not the cause.
  rm /run/kafka/failed
}

# Blames the settings only if Kafka was never in sync, no signal ended it, and it did not wait in vain for its quorum.
note_failure() {
  [ "$1" -ne 0 ] && [ "$1" -lt 128 ] && [ ! -f /run/kafka/in-sync ] && [ ! -f /run/kafka/fell-back ] || return 0
  waited_for_quorum || rendered >/run/kafka/failed
}
waited_for_quorum() {
  [ -n "${started:-}" ] && { [ -z "$roles" ] || [ $(($(seconds) - started)) -ge 50 ]; } && ! quorum_accepts
}
seconds() { cut -d. -f1 /proc/uptime; }
quorum_accepts() {
  all=0 up=0 quorum=$(setting 'controller[.]quorum[.]voters')
  [ -n "$(setting 'process[.]roles')" ] || quorum=$(setting 'zookeeper[.]connect')
  for server in $(echo "${quorum%%/*}" | tr , ' '); do
    all=$((all + 1)) server=${server#*@}
    if [ "${server%%.*}" = "$POD_NAME" ] || listens "${server%:*}/${server#*:}"; then up=$((up + 1)); fi
  done
  [ $((up * 2)) -gt "$all" ]
}
# A server waits for a request. A mesh's proxy closes the connection if the server is down.
listens() { timeout 4 bash -c 'exec 3<>"/dev/tcp/$1" && { read -r -t 2 -u 3 _; [ $? -gt 128 ]; }' - "$1" 2>/dev/null; }

# For ready.sh. A pod that fell back serves its partitions and votes, but stays unready, which stops the update.
has_wanted_settings() {
  [ -f /run/kafka/fell-back ] && [ "$(rendered)" != "$(cat /etc/kafka-k8s/server.properties)" ] || return 0
  cat /run/kafka/fell-back
  return 1
}

# A node with an empty disk waits until it cannot become a leader for data that only other nodes have.
await_others() {
  # Kafka writes these files at its first start. A marker stays until the pod is ready, also after a crash.
  roles=$(setting 'process[.]roles')
  case $roles in *controller*) exists "$metadata_dir"/__cluster_metadata-0/*.log || mark "$metadata_dir" ;; esac
  if [ "$roles" != controller ]; then
    for dir in $(echo "$log_dirs" | tr , ' '); do exists "$dir"/*-checkpoint || mark "$dir"; done
  fi
  for dir in $all_dirs; do if [ -e "$dir/catching-up" ]; then wait_as_empty; break; fi; done
  started=$(seconds)
}
mark() { { mkdir -p "$1" && touch "$1/catching-up"; } 2>/dev/null || true; }
wait_as_empty() {
  await && return 0
  # The other controllers need this node's vote, but its broker must not start yet.
  [ $? -eq 10 ] || exit 1
  /opt/kafka/bin/kafka-server-start.sh /run/kafka/controller.properties &
  controller=$!
  await --controller-pid "$controller" || exit 1
  kill "$controller"
  wait "$controller" || true
}
exists() { for file; do [ ! -e "$file" ] || return 0; done; return 1; }

await() {
  (
    unset KAFKA_OPTS KAFKA_JMX_OPTS KAFKA_LOG4J_OPTS EXTRA_ARGS
    . /etc/kafka-k8s/functions.sh
    exec /opt/kafka/bin/kafka-run-class.sh io.github.kafkak8s.node.NodeTool await --bootstrap-controller "$host:9093" --id "$id" --peers "$(peers)" --config "$settings" "$@"
  ) &
  wait $!
}

before_format() {
  rm -f /run/kafka/waiting /run/kafka/remembered
  check_voters
  choose_settings
}

# Once after each start, when the pod is ready. A full or broken disk must not make the pod unready.
remember() {
  [ ! -f /run/kafka/remembered ] || return 0
  saved=yes
  for dir in $all_dirs; do rm -f "$dir/catching-up" || saved=; done 2>/dev/null
  { [ "$(rendered)" = "$(cat "$good")" ] || { rm -f "$good" && rendered >"$good.new" && mv "$good.new" "$good"; }; } 2>/dev/null || saved=
  [ -z "$saved" ] || touch /run/kafka/remembered
}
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
# The next line restarts no pod when it changes.
  - java.lang:type=Runtime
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
# The next line restarts no pod when it changes.
  - {pattern: java.lang<type=Runtime><>StartTime, name: jvm_start_time_seconds, type: GAUGE, valueFactor: 0.001}
{{ end -}}

{{- define "kafka-k8s.payments.controller.ready.sh" -}}
#!/bin/sh
# Ready means: since it started, this controller has caught up with the quorum, and it still answers.
# node.jar tells the first: a file remembers it, so that later probes need not ask. To go on regardless: touch /run/kafka/in-sync
. /etc/kafka-k8s/functions.sh
. /etc/kafka-k8s/guard.sh
ready() { rm -f /run/kafka/silent; has_wanted_settings || exit 1; remember; exit 0; }
if [ -f /run/kafka/waiting ]; then cat /run/kafka/waiting; exit 1; fi
if [ -f /run/kafka/in-sync ]; then
  # If no other answers either, all are busy, and clients need an address.
  if answers localhost; then hangs || ready; else others 1 || ready; fi
  [ -f /run/kafka/silent ] || up >/run/kafka/silent
  silence=$(($(up) - $(cat /run/kafka/silent)))
  echo "Kafka has not answered for $silence seconds"
  # Text in that file means that the pod stops: Kafka may close its port long before it ends.
  if [ "$silence" -ge 300 ] && [ ! -s /run/kafka/in-sync ]; then kill_server; fi
  exit 1
fi
answers localhost || { echo "Kafka does not answer yet"; exit 1; }
if ! answer=$(timeout 50 /opt/kafka/bin/kafka-run-class.sh io.github.kafkak8s.node.NodeTool in-sync --bootstrap-controller "$host:9093" --id "$id" --peers "$(peers)" --config /run/kafka/server.properties 2>&1); then
  answer=$(echo "$answer" | sed '/^Picked up /d')
  echo "${answer:-Kafka does not answer within 50 seconds}" | head -n 3
  exit 1
fi
touch /run/kafka/in-sync
ready
{{ end -}}

{{- define "kafka-k8s.payments.controller.refuse-copy.sh" -}}
#!/bin/sh
# Fails under another namespace or name, as in a Kustomize overlay. All addresses in this pod's files would lead to the original cluster.
set -u
if [ -z "${KUBERNETES_SERVICE_HOST:-}" ]; then
  exit 0
fi
refuse() {
  message="This pod stops, because it has the $1 $2 instead of $3, and would work on the original Kafka cluster: render the files again for the new $1."
  if [ -w /dev/termination-log ]; then
    echo "$message" >/dev/termination-log
  fi
  echo "$message" >&2
  exit 1
}

# The kubelet puts the pod's namespace into the search domains.
searched=$(grep -s '^search' /etc/resolv.conf | tr ' ' '\n' | sed -n 's/^\([^.]*\)[.]svc[.].*/\1/p')
namespaces=${KAFKA_K8S_NAMESPACE:-$searched}
if [ -n "$namespaces" ] && ! echo "$namespaces" | grep -qxF "{{ .Release.Namespace }}"; then
  refuse namespace "$(echo "$namespaces" | head -n 1)" "{{ .Release.Namespace }}"
fi

if [ "${POD_NAME%-*}" != "{{ include "kafka-k8s.payments.fullname" . }}-controller" ]; then
  refuse name "${POD_NAME%-*}" "{{ include "kafka-k8s.payments.fullname" . }}-controller"
fi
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
{{- if include "kafka-k8s.payments.controller.settings" . | mustFromJson }}

# Settings of the description
{{- end }}
{{- range $name, $value := include "kafka-k8s.payments.controller.settings" . | mustFromJson }}
{{ $name }}={{ $value }}
{{- end }}
{{ end -}}

{{- define "kafka-k8s.payments.controller.start.sh" -}}
#!/bin/sh
# Completes server.properties with what differs between the pods, and runs Kafka.
set -eu
# Without a trap, process 1 ignores the order to stop.
trap 'exit 143' TERM
# The next line restarts no pod when it changes.
/bin/sh /etc/kafka-k8s/refuse-copy.sh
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
# The next line restarts no pod when it changes.
. /etc/kafka-k8s/guard.sh; before_format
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
# The next line restarts no pod when it changes.
await_others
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
if [ -f /run/kafka/in-sync ] && [ -f /run/kafka/silent ] && { ! answers localhost || hangs; }; then kill_server; exit 0; fi
[ ! -f /run/kafka/in-sync ] || echo stops >/run/kafka/in-sync
may_stop() { others 2; }
# The pod knows its own name from /etc/hosts, even when its Service is gone.
reachable() { for _ in 1 2 3; do timeout 5 bash -c ": </dev/tcp/$host/9093 </dev/tcp/${host#*.}/9093" 2>/dev/null && return; sleep 1; done; return 1; }
end=$(($(up) + 600))
while [ -f /run/kafka/in-sync ] && [ "$(up)" -lt "$end" ] && reachable && ! may_stop; do sleep 2; done
# Brokers that stop at the same time cannot leave without this server.
sleep 15
{{ end -}}
