{{- define "kafka-k8s.kafka.broker.defaultAffinity" -}}
{{- /* Separation of the broker pods */}}
{{- if ne .Values.podAntiAffinity "none" }}
affinity:
  podAntiAffinity:
    {{- if eq .Values.podAntiAffinity "preferred" }}
    preferredDuringSchedulingIgnoredDuringExecution:
    - podAffinityTerm:
        labelSelector:
          matchLabels:
            {{- include "kafka-k8s.kafka.broker.selectorLabels" . | nindent 12 }}
        topologyKey: kubernetes.io/hostname
      weight: 100
    {{- end }}
    {{- if eq .Values.podAntiAffinity "required" }}
    requiredDuringSchedulingIgnoredDuringExecution:
    - labelSelector:
        matchLabels:
          {{- include "kafka-k8s.kafka.broker.selectorLabels" . | nindent 10 }}
      topologyKey: kubernetes.io/hostname
    {{- end }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.broker.affinity" -}}
{{- include "kafka-k8s.kafka.affinity" (list (include "kafka-k8s.kafka.broker.defaultAffinity" .) .Values.affinity) }}
{{- end }}

{{- define "kafka-k8s.kafka.broker.labels" -}}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- include "kafka-k8s.kafka.broker.selectorLabels" . | nindent 0 }}
helm.sh/chart: {{ include "kafka-k8s.kafka.chart" . }}
{{- include "kafka-k8s.kafka.entries" (list 0 .Values.commonLabels) }}
{{- end }}

{{- define "kafka-k8s.kafka.broker.selectorLabels" -}}
app.kubernetes.io/component: broker
app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
app.kubernetes.io/name: kafka
{{- end }}

{{- define "kafka-k8s.kafka.broker.certificates.sh" -}}
#!/bin/sh
# Puts each key into one file with its certificates, as the server wants them. With "watch", does so again when they were
# renewed, and has the server read them: one that starts with expired ones fails.
{{- /* Existing Secret with certificates */}}
{{- if .Values.tls.existingSecret }}
# Certificates of Secret {{ .Values.tls.existingSecret }}
{{- else if .Values.tls.generated }}
# Certificates of the generated CA
{{- else }}
# Certificates of {{ .Values.tls.issuerKind }} {{ .Values.tls.issuer }}
{{- end }}
set -u
# Only of plain subjects: keytool and Kafka write others in different ways.
may_join() {
  owner=$(keytool -J-Xmx64m -printcert -file /etc/kafka-tls/cluster/tls.crt 2>/dev/null | sed -n '/^Owner: /{s///;s/, /,/g;p;q}')
  echo "$owner" | grep -qE '^((CN|OU|O|L|ST|C|DC)=[A-Za-z0-9 ._@-]+(,|$))+$' || return 0
  users=$(sed -n 's/^super.users=//p' /etc/kafka-k8s/server.properties)
  case ";$users;" in *";User:$owner;"*) return 0 ;; esac
  echo "/etc/kafka-tls/cluster/tls.crt is for $owner, who may not join the cluster: its super users are $users. Use a certificate for one of them, or add this one to superUsers." >&2
  return 1
}
copy() {
  may_join || return 1
  for secret in /etc/kafka-tls/*; do
    if ! grep -q "BEGIN PRIVATE KEY" "$secret/tls.key"; then
      echo "$secret/tls.key is no unencrypted PKCS#8 key, which Kafka needs: openssl pkcs8 -topk8 -nocrypt -in tls.key" >&2
      return 1
    fi
    store="/run/kafka-tls/${secret##*/}.pem"
    (umask 077 && { cat "$secret/tls.key" && echo && cat "$secret/tls.crt"; } >"$store.new") && mv "$store.new" "$store" || return 1
  done
}
[ "${1:-}" = watch ] || { copy; exit; }

files() { cat /etc/kafka-tls/*/*.crt | sha256sum; }
host="$POD_NAME.{{ include "kafka-k8s.kafka.fullname" . }}-broker-headless.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}"
id=${POD_NAME##*-}
export KAFKA_HEAP_OPTS="-Xmx64m -XX:+ExitOnOutOfMemoryError" KAFKA_JVM_PERFORMANCE_OPTS="-XX:+UseSerialGC -XX:TieredStopAtLevel=1"
# Any change of a dynamic setting of this node will do: this one says what holds anyway, and is gone afterwards.
setting=listener.name.replication_tls.ssl.keystore.type
# Kafka's own certificate may be older than the pod, and lack its name.
admin=/run/kafka-tls/admin.properties
{ cat /etc/kafka-k8s/admin.properties; echo ssl.endpoint.identification.algorithm=; } >"$admin"
configure() { /opt/kafka/bin/kafka-configs.sh --bootstrap-server "$host:9191" --command-config "$admin" --alter --entity-type brokers --entity-name "$id" "$@"; }
reread() { configure --add-config "$setting=PEM" && { sleep 5; configure --delete-config "$setting" || true; }; }
# The certificates themselves: a change that Kafka refuses is only in its log.
serves() {
  command -v keytool >/dev/null || return 0
  keytool -J-Xmx64m -printcert -rfc -sslserver "$host:$1" 2>/dev/null | tr -d '\r\n' | grep -qF -e "$(sed -n '/BEGIN CERT/,/END CERT/p; /END CERT/q' "/etc/kafka-tls/$2/tls.crt" | tr -d '\r\n')"
}
# Connections to KRaft controllers keep the certificates of the start (KAFKA-20025). So after a renewal each pod restarts
# Kafka once, in ten minutes of a week that are its own, and only while nobody else is missing.
old=
turn() { time=$(date +%s); [ $((time / 600 % 1000)) -eq $((id % 1000)) ] && [ $((time % 600)) -lt 300 ]; }
whole() { [ -z "$(timeout 50 /opt/kafka/bin/kafka-topics.sh --bootstrap-server "$host:9191" --command-config /etc/kafka-k8s/admin.properties --describe --under-replicated-partitions 2>/dev/null || echo unknown)" ]; }
# The next line restarts no pod when it changes.
whole() (. /etc/kafka-k8s/functions.sh; timeout 50 /opt/kafka/bin/kafka-run-class.sh io.github.kafkak8s.node.NodeTool whole --bootstrap-server "$host:9191" --command-config /etc/kafka-k8s/admin.properties --id "$id" >/dev/null 2>&1)
restart() {
  if whole; then
    echo "certificates.sh: restarts Kafka, whose connections to controllers have the old certificates."
    old=
    kill "$PPID"
  else
    echo "certificates.sh: ERROR: Kafka cannot restart, since another node is missing or behind. Restart the pod before the old certificates expire." >&2
  fi
}
known=$(files)
while sleep 60 && kill -0 "$PPID" 2>/dev/null; do
  now=$(files)
  [ "$now" != "$known" ] || { [ -z "$old" ] || ! turn || restart; continue; }
  copy || { sleep 240; continue; }
  if reread >/dev/null && sleep 15 && serves 9191 cluster; then
    known=$now old=1
    echo "certificates.sh: Kafka has the renewed certificates."
  else
    echo "certificates.sh: ERROR: Kafka does not have the renewed certificates. Unless this ends, restart the pod before the old ones expire." >&2
    sleep 240
  fi
done
{{ end -}}

{{- define "kafka-k8s.kafka.broker.facts.properties" -}}
bootstrap-service={{ include "kafka-k8s.kafka.bootstrap" . }}
cluster-id={{ include "kafka-k8s.kafka.clusterId" . }}
format=3
node-ids=0
{{- $items := list }}
{{- if .Values.tls.enabled }}
{{- $items = append $items "9191 SSL" }}
{{- else }}
{{- $items = append $items "9091 PLAINTEXT" }}
{{- end }}
{{- $items = append $items (printf "%d %s" (int .Values.listeners.client.port) (include "kafka-k8s.kafka.protocol" (list . "client"))) }}
{{- if .Values.externalAccess.enabled }}
{{- $items = append $items (printf "%d %s" (int .Values.externalAccess.port) (include "kafka-k8s.kafka.protocol" (list . "external"))) }}
{{- end }}
{{- if and .Values.tls.enabled (not .Values.controller.enabled) }}
{{- $items = append $items "9193 SSL" }}
{{- end }}
{{- if .Values.tls.enabled }}
{{- /* Existing Secret with certificates */}}
{{- if .Values.tls.existingSecret }}
{{- $items = append $items (printf "Certificates of Secret %s" .Values.tls.existingSecret) }}
{{- else if .Values.tls.generated }}
{{- $items = append $items "Certificates of the generated CA" }}
{{- else }}
{{- $items = append $items (printf "Certificates of %s %s" .Values.tls.issuerKind .Values.tls.issuer) }}
{{- end }}
{{- end }}
{{- if and (not .Values.controller.enabled) (not .Values.tls.enabled) }}
{{- $items = append $items "9093 PLAINTEXT" }}
{{- end }}
{{- if .Values.tls.enabled }}
{{- $items = append $items (include "kafka-k8s.kafka.superUsers" .) }}
{{- else }}
{{- $items = append $items "User:" }}
{{- end }}
{{- $items = append $items "the listener CLIENT" }}
{{- if .Values.externalAccess.enabled }}
{{- $items = append $items "the listener EXTERNAL" }}
{{- end }}
offers={{ join ";" $items }}
{{- $items := list }}
{{- if .Values.tls.enabled }}
{{- $items = append $items "9191 SSL" }}
{{- end }}
{{- if and .Values.tls.enabled (not .Values.controller.enabled) }}
{{- $items = append $items "9193 SSL" }}
{{- end }}
{{- if .Values.tls.enabled }}
{{- /* Existing Secret with certificates */}}
{{- if .Values.tls.existingSecret }}
{{- $items = append $items (printf "Certificates of Secret %s" .Values.tls.existingSecret) }}
{{- $items = append $items (printf "User:%s" .Values.tls.subject) }}
{{- else }}
{{- /* Generated certificates */}}
{{- if .Values.tls.generated }}
{{- $items = append $items "Certificates of the generated CA" }}
{{- else }}
{{- $items = append $items (printf "Certificates of %s %s" .Values.tls.issuerKind .Values.tls.issuer) }}
{{- end }}
{{- $items = append $items (printf "User:CN=%s,OU=%s" (include "kafka-k8s.kafka.fullname" .) .Release.Namespace) }}
{{- end }}
{{- else }}
{{- $items = append $items "9091 PLAINTEXT" }}
{{- end }}
{{- if and (not .Values.controller.enabled) (not .Values.tls.enabled) }}
{{- $items = append $items "9093 PLAINTEXT" }}
{{- end }}
uses={{ join ";" $items }}
{{ end -}}

{{- define "kafka-k8s.kafka.broker.functions.sh" -}}
#!/bin/sh
# The functions that the other scripts share.
host="$POD_NAME.{{ include "kafka-k8s.kafka.fullname" . }}-broker-headless.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}"
id=${POD_NAME##*-}
export KAFKA_HEAP_OPTS="-Xms16m -Xmx160m -XX:+ExitOnOutOfMemoryError" KAFKA_JVM_PERFORMANCE_OPTS="-XX:+UseSerialGC -XX:TieredStopAtLevel=1"
export CLASSPATH=/etc/kafka-k8s/node.jar
up() { cut -d. -f1 /proc/uptime; }

# answers HOST: whether the server there sends a byte. A server that hangs accepts connections, too.
# This pod's server may also close the connection. For another host, a mesh's proxy does that when the server is down.
answers() {
{{- if .Values.tls.enabled }}
  timeout 6 bash -c 'trap "" PIPE; exec 3<>"/dev/tcp/$1/9191" && { printf "\26\3\1\0\144\1\0\0\140\3\3%032d\0\0\12\23\1\300\57\300\53\300\60\300\54\1\0\0\55\0\53\0\5\4\3\4\3\3\0\63\0\2\0\0\0\12\0\10\0\6\0\27\0\30\0\31\0\15\0\16\0\14\4\3\5\3\6\3\10\4\4\1\10\7" 0 >&3; read -r -t 5 -n 1 -u 3 -d "" _ || { [ $? -le 128 ] && [ "$1" = localhost ]; }; }' - "$1" 2>/dev/null
{{- else }}
  timeout 6 bash -c 'trap "" PIPE; exec 3<>"/dev/tcp/$1/9091" && { printf "\0\0\0\12\0\22\0\0\0\0\0\1\377\377" >&3; read -r -t 5 -n 1 -u 3 -d "" _ || { [ $? -le 128 ] && [ "$1" = localhost ]; }; }' - "$1" 2>/dev/null
{{- end }}
}

hosts() { i=0; while [ $i -lt "$2" ]; do echo "$1-$i$3"; i=$((i + 1)); done; }
peers() { hosts {{ include "kafka-k8s.kafka.fullname" . }}-broker {{ int .Values.replicaCount }} .{{ include "kafka-k8s.kafka.fullname" . }}-broker-headless.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}; }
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
{{- if .Values.tls.enabled }}
  tls=true
{{- else }}
  tls=false
{{- end }}
  $tls || return 1
  [ $(($(up) - $(cat /run/kafka/asked 2>/dev/null || echo -60))) -ge 60 ] || [ -f /run/kafka/silent ] || return 1
  up >/run/kafka/asked
{{- if .Values.tls.enabled }}
  timeout 45 /opt/kafka/bin/kafka-run-class.sh io.github.kafkak8s.node.NodeTool hangs --bootstrap-server "$host:9191" --command-config /etc/kafka-k8s/admin.properties --id "$id" --peers "$(peers)" >/dev/null 2>&1
{{- else }}
  timeout 45 /opt/kafka/bin/kafka-run-class.sh io.github.kafkak8s.node.NodeTool hangs --bootstrap-server "$host:9091" --id "$id" --peers "$(peers)" >/dev/null 2>&1
{{- end }}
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

{{- define "kafka-k8s.kafka.broker.guard.sh" -}}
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
  [ "$(echo "${ACCEPTED_VOTERS:-}" | tr -cs 0-9 '\n' | sed '/^$/d' | sorted)" != "$named" ] || return 0
  refusal="The data of $POD_NAME belongs to the controllers $noted, but its settings name the controllers $named. Kafka could lose all topics, so the disk is untouched."
  refusal="$refusal If the settings are wrong, revert the change of the controllers, and delete this pod."
{{- if not .Values.controller.enabled }}
  case $named in "$noted",*) refusal="$refusal To add brokers, set voters to $(echo "$noted" | tr , '\n' | grep -c .) in the chart's values or the description." ;; esac
{{- end }}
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
{{- if .Values.tls.enabled }}
    exec /opt/kafka/bin/kafka-run-class.sh io.github.kafkak8s.node.NodeTool await --bootstrap-server "$host:9191" --command-config /etc/kafka-k8s/admin.properties --id "$id" --peers "$(peers)" --config "$settings" "$@"
{{- else }}
    exec /opt/kafka/bin/kafka-run-class.sh io.github.kafkak8s.node.NodeTool await --bootstrap-server "$host:9091" --id "$id" --peers "$(peers)" --config "$settings" "$@"
{{- end }}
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

{{- define "kafka-k8s.kafka.broker.jmx-exporter.yaml" -}}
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
{{- if not .Values.controller.enabled }}
  - kafka.server:type=KafkaRequestHandlerPool,name=BrokerRequestHandlerAvgIdlePercent
  - kafka.server:type=socket-server-metrics,listener=*,networkProcessor=*
{{- end }}
{{- if .Values.metrics.prometheusRule.enabled }}
  - kafka.log:type=Log,name=Size,topic=*,partition=*
{{- end }}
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
{{- if not .Values.controller.enabled }}
  - pattern: kafka.server<type=socket-server-metrics, listener=(.+), networkProcessor=(.+)><>io-wait-ratio
    name: kafka_server_socketserver_io_wait_ratio
    type: GAUGE
    cache: true
    labels:
      listener: $1
      processor: $2
{{- end }}
{{- if .Values.metrics.prometheusRule.enabled }}
  - pattern: kafka.server<type=BrokerTopicMetrics, name=(\w+)PerSec, topic=(.+)><>Count
    name: kafka_topic_$1_total
    type: COUNTER
    cache: true
    labels:
      topic: $2
  - pattern: kafka.log<type=Log, name=Size, topic=(.+), partition=(.+)><>Value
    name: kafka_partition_size_bytes
    type: GAUGE
    cache: true
    labels:
      topic: $1
      partition: $2
  - pattern: kafka.\w+<type=\w+, name=(\w+), topic=(.+), partition=(.+)><>Value
    name: kafka_partition_$1
    type: GAUGE
    cache: true
    labels:
      topic: $2
      partition: $3
{{- end }}
{{ end -}}

{{- define "kafka-k8s.kafka.broker.ready.sh" -}}
#!/bin/sh
# Ready means: since it started, this broker has been in the ISR of every partition that it has, and it still answers.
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
{{- if .Values.tls.enabled }}
if ! answer=$(timeout 50 /opt/kafka/bin/kafka-run-class.sh io.github.kafkak8s.node.NodeTool in-sync --bootstrap-server "$host:9191" --command-config /etc/kafka-k8s/admin.properties --id "$id" 2>&1); then
{{- else }}
if ! answer=$(timeout 50 /opt/kafka/bin/kafka-run-class.sh io.github.kafkak8s.node.NodeTool in-sync --bootstrap-server "$host:9091" --id "$id" 2>&1); then
{{- end }}
  answer=$(echo "$answer" | sed '/^Picked up /d')
  echo "${answer:-Kafka does not answer within 50 seconds}" | head -n 3
  exit 1
fi
touch /run/kafka/in-sync
ready
{{ end -}}

{{- define "kafka-k8s.kafka.broker.refuse-copy.sh" -}}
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

if [ "${POD_NAME%-*}" != "{{ include "kafka-k8s.kafka.fullname" . }}-broker" ]; then
  refuse name "${POD_NAME%-*}" "{{ include "kafka-k8s.kafka.fullname" . }}-broker"
fi
{{ end -}}

{{- define "kafka-k8s.kafka.broker.server.properties" -}}
{{- if .Values.rack.enabled -}}
# Rendered by kafka-k8s. start.sh adds node.id, advertised.listeners and broker.rack.
{{- else -}}
# Rendered by kafka-k8s. start.sh adds node.id and advertised.listeners.
{{- end }}

# Coordination
{{- if .Values.controller.enabled }}
process.roles=broker
{{- else }}
process.roles=broker,controller
{{- end }}
controller.quorum.voters={{ include "kafka-k8s.kafka.quorumVoters" . }}
{{- if .Values.tls.enabled }}
controller.listener.names=CONTROLLER_TLS
{{- else }}
controller.listener.names=CONTROLLER
{{- end }}

# Listeners
{{- $items := list }}
{{- if .Values.tls.enabled }}
{{- $items = append $items "REPLICATION_TLS://:9191" }}
{{- else }}
{{- $items = append $items "REPLICATION://:9091" }}
{{- end }}
{{- $items = append $items (printf "CLIENT://:%d" (int .Values.listeners.client.port)) }}
{{- if .Values.externalAccess.enabled }}
{{- $items = append $items (printf "EXTERNAL://:%d" (int .Values.externalAccess.port)) }}
{{- end }}
{{- if and .Values.tls.enabled (not .Values.controller.enabled) }}
{{- $items = append $items "CONTROLLER_TLS://:9193" }}
{{- end }}
{{- if and (not .Values.controller.enabled) (not .Values.tls.enabled) }}
{{- $items = append $items "CONTROLLER://:9093" }}
{{- end }}
listeners={{ join "," $items }}
{{- $items := list }}
{{- if .Values.tls.enabled }}
{{- $items = append $items "REPLICATION_TLS:SSL" }}
{{- else }}
{{- $items = append $items "REPLICATION:PLAINTEXT" }}
{{- end }}
{{- $items = append $items (printf "CLIENT:%s" (include "kafka-k8s.kafka.protocol" (list . "client"))) }}
{{- if .Values.externalAccess.enabled }}
{{- $items = append $items (printf "EXTERNAL:%s" (include "kafka-k8s.kafka.protocol" (list . "external"))) }}
{{- end }}
{{- if .Values.tls.enabled }}
{{- $items = append $items "CONTROLLER_TLS:SSL" }}
{{- else }}
{{- $items = append $items "CONTROLLER:PLAINTEXT" }}
{{- end }}
listener.security.protocol.map={{ join "," $items }}
{{- if .Values.tls.enabled }}
inter.broker.listener.name=REPLICATION_TLS

# Security
ssl.keystore.type=PEM
ssl.keystore.location=/run/kafka-tls/cluster.pem
ssl.truststore.type=PEM
ssl.truststore.location=/etc/kafka-tls/cluster/ca.crt
ssl.client.auth=required
{{- else }}
inter.broker.listener.name=REPLICATION
{{- end }}
{{- /* Protocol of the listener client */}}
{{- if eq (include "kafka-k8s.kafka.protocol" (list . "client")) "SASL_SSL" }}
listener.name.client.ssl.client.auth=none
{{- end }}
{{- /* Passwords on the listener client */}}
{{- if include "kafka-k8s.kafka.protocol" (list . "client") | hasPrefix "SASL" }}
{{- /* PLAIN users */}}
{{- if (include "kafka-k8s.kafka.plainUsers" . | mustFromJson).client }}
listener.name.client.sasl.enabled.mechanisms=SCRAM-SHA-512,PLAIN
{{- else }}
listener.name.client.sasl.enabled.mechanisms=SCRAM-SHA-512
{{- end }}
listener.name.client.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
listener.name.client.scram-sha-512.connections.max.reauth.ms=3600000
{{- end }}
{{- /* PLAIN users */}}
{{- if (include "kafka-k8s.kafka.plainUsers" . | mustFromJson).client }}
listener.name.client.plain.sasl.jaas.config={{ (include "kafka-k8s.kafka.plainUsers" . | mustFromJson).client }}
{{- end }}
{{- /* Protocol of the listener external */}}
{{- if eq (include "kafka-k8s.kafka.protocol" (list . "external")) "SASL_SSL" }}
listener.name.external.ssl.client.auth=none
{{- end }}
{{- /* Passwords on the listener external */}}
{{- if include "kafka-k8s.kafka.protocol" (list . "external") | hasPrefix "SASL" }}
{{- /* PLAIN users */}}
{{- if .Values.plainUsers.names }}
listener.name.external.sasl.enabled.mechanisms=SCRAM-SHA-512,PLAIN
{{- else }}
listener.name.external.sasl.enabled.mechanisms=SCRAM-SHA-512
{{- end }}
listener.name.external.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
listener.name.external.scram-sha-512.connections.max.reauth.ms=3600000
{{- end }}
{{- /* PLAIN users */}}
{{- if (include "kafka-k8s.kafka.plainUsers" . | mustFromJson).external }}
listener.name.external.plain.sasl.jaas.config={{ (include "kafka-k8s.kafka.plainUsers" . | mustFromJson).external }}
{{- end }}
{{- /* PLAIN users */}}
{{- if (include "kafka-k8s.kafka.plainUsers" . | mustFromJson).env }}
config.providers.plainusers.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
{{- end }}
{{- if .Values.tls.enabled }}
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
super.users={{ include "kafka-k8s.kafka.superUsers" . }}
# The next line restarts no pod when it changes.
ssl.allow.san.changes=true
{{- end }}

# Storage
log.dirs=/var/lib/kafka/data/logs

# Replication
default.replication.factor={{ include "kafka-k8s.kafka.replicationFactor" (list . "default.replication.factor") }}
min.insync.replicas={{ include "kafka-k8s.kafka.minInsyncReplicas" (list . "min.insync.replicas" "default.replication.factor") }}
offsets.topic.replication.factor={{ include "kafka-k8s.kafka.replicationFactor" (list . "offsets.topic.replication.factor") }}
transaction.state.log.replication.factor={{ include "kafka-k8s.kafka.replicationFactor" (list . "transaction.state.log.replication.factor") }}
transaction.state.log.min.isr={{ include "kafka-k8s.kafka.minInsyncReplicas" (list . "transaction.state.log.min.isr" "transaction.state.log.replication.factor") }}
{{- /* Broker settings */}}
{{- if include "kafka-k8s.kafka.settings" . | mustFromJson }}

# Settings of the description
{{- end }}
{{- range $name, $value := include "kafka-k8s.kafka.settings" . | mustFromJson }}
{{ $name }}={{ $value }}
{{- end }}
{{ end -}}

{{- define "kafka-k8s.kafka.broker.start.sh" -}}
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
host="$POD_NAME.{{ include "kafka-k8s.kafka.fullname" . }}-broker-headless.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}"
{{- if .Values.rack.enabled }}
zone="$(cat /run/kafka/zone)"
if [ -z "$zone" ]; then
  echo "The node of $POD_NAME has no label topology.kubernetes.io/zone, so broker.rack would be empty." >&2
  echo "All brokers of a cluster must have a rack, or none: label the node." >&2
  exit 1
fi
{{- end }}
{
  cat /etc/kafka-k8s/server.properties
  echo
  echo "# This pod"
  echo "node.id=${POD_NAME##*-}"
{{- $items := list }}
{{- if .Values.tls.enabled }}
{{- $items = append $items "REPLICATION_TLS://$host:9191" }}
{{- else }}
{{- $items = append $items "REPLICATION://$host:9091" }}
{{- end }}
{{- $items = append $items (printf "CLIENT://$host:%d" (int .Values.listeners.client.port)) }}
{{- if .Values.externalAccess.enabled }}
{{- /* Type of the access from outside */}}
{{- if eq .Values.externalAccess.type "LoadBalancer" }}
{{- $items = append $items (printf "EXTERNAL://%s:%d" ((include "kafka-k8s.kafka.balancers" . | mustFromJson).inShell) (int .Values.externalAccess.port)) }}
{{- else if eq .Values.externalAccess.type "Addresses" }}
{{- $items = append $items (printf "EXTERNAL://$(echo %s | cut -d ' ' -f $((${POD_NAME##*-} + 1)))" (join " " .Values.externalAccess.addresses)) }}
{{- else if .Values.externalAccess.host }}
{{- $items = append $items (printf "EXTERNAL://%s$((%d + ${POD_NAME##*-}))" (include "kafka-k8s.kafka.beforePort" .Values.externalAccess.host) (int .Values.externalAccess.firstNodePort)) }}
{{- else }}
{{- $items = append $items (printf "EXTERNAL://${POD_NODE_IP:-$host}:$((%d + ${POD_NAME##*-}))" (int .Values.externalAccess.firstNodePort)) }}
{{- end }}
{{- end }}
{{- if and .Values.tls.enabled (not .Values.controller.enabled) }}
{{- $items = append $items "CONTROLLER_TLS://$host:9193" }}
{{- end }}
  echo "advertised.listeners={{ join "," $items }}"
{{- if .Values.rack.enabled }}
  echo "broker.rack=$zone"
{{- end }}
} >"$config"
{{- if not .Values.controller.enabled }}
# The next line restarts no pod when it changes. It turns a pod that is not a voter into a plain broker.
grep -Eq "^controller[.]quorum[.]voters=(.*,)?${POD_NAME##*-}@" "$config" || { plain=$(sed -En 's/^(process[.]roles=broker),controller$/\1/p; /^(advertised[.])?listeners=/s/,CONTROLLER(_TLS)?:[^,]*//gp' "$config"); echo "$plain" >>"$config"; }
{{- end }}
{{- if .Values.tls.enabled }}
/bin/sh /etc/kafka-k8s/certificates.sh
/bin/sh /etc/kafka-k8s/certificates.sh watch &
{{- end }}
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
{{- /* PLAIN users */}}
{{- if (include "kafka-k8s.kafka.plainUsers" . | mustFromJson).env }}
# Kafka reads the users of SASL PLAIN from the environment, with one more config provider.
providers=$(sed -n 's/^config[.]providers=\(..*\)/\1,/p' "$config" | tail -n 1)
printf 'config.providers=%s\n' "${providers}plainusers" >>"$config"
# A container that restarts before its turn in an update lacks new variables. These users cannot log in until then.
# The next line restarts no pod when it changes. Some images have no printenv.
printenv() { eval "[ -z \"\${$1+set}\" ] || printf '%s\\n' \"\$$1\""; }
# The next line restarts no pod when it changes.
command -v od >/dev/null || { echo "The image has no od, which PLAIN passwords need. Add coreutils or BusyBox to the image." >&2; exit 1; }
# password VARIABLE PLACE: escapes each byte, so that JAAS reads quotes and line breaks as they are.
password() {
  bytes=$(printenv "$1" | od -An -v -to1)
  bytes=$(printf %s "$bytes" | tr -dc 0-7 | sed 's/.../ &/g')
  case $bytes in
    " 012") echo "The password in $2 is empty." >&2; exit 1 ;;
    *" "[23]*) echo "The password in $2 contains characters other than ASCII." >&2; exit 1 ;;
  esac
  export "$1=$(printf %s "${bytes% 012}" | tr ' ' '\134')"
}
{{- end }}
{{- range (include "kafka-k8s.kafka.plainUsers" . | mustFromJson).script }}
{{ . }}
{{- end }}
{{- /* PLAIN users */}}
{{- if (include "kafka-k8s.kafka.plainUsers" . | mustFromJson).env }}
# The next line restarts no pod when it changes.
{{- else }}
# The next line restarts no pod when it changes.
{{- end }}
. /etc/kafka-k8s/guard.sh; before_format
/opt/kafka/bin/kafka-storage.sh format --cluster-id {{ include "kafka-k8s.kafka.clusterId" . }} --config "$config" --ignore-formatted

# Set here and not in the container: there, each tool run with kubectl exec would use them too.
{{- if .Values.metrics.enabled }}
{{- /* Own rules of the JMX exporter */}}
{{- if .Values.metrics.existingConfigMap }}
agent=$([ ! -f /opt/jmx-exporter/jmx_prometheus_javaagent.jar ] || [ ! -d /etc/kafka-k8s-jmx-rules ] || echo "-javaagent:/opt/jmx-exporter/jmx_prometheus_javaagent.jar=9404:/etc/kafka-k8s-jmx-rules/jmx-exporter.yaml")
{{- else }}
agent=$([ ! -f /opt/jmx-exporter/jmx_prometheus_javaagent.jar ] || echo "-javaagent:/opt/jmx-exporter/jmx_prometheus_javaagent.jar=9404:/etc/kafka-k8s/jmx-exporter.yaml")
{{- end }}
{{- end }}
export KAFKA_HEAP_OPTS="-Xms{{ include "kafka-k8s.kafka.heap" (list .Values 50) }}m -Xmx{{ include "kafka-k8s.kafka.heap" (list .Values 50) }}m -XX:+ExitOnOutOfMemoryError"
export KAFKA_LOG4J_OPTS="-Dlog4j.configuration=file:/etc/kafka-k8s/log4j.properties"
{{- /* JVM options */}}
{{- if include "kafka-k8s.kafka.jvmOptions" (list . .Values) }}
export KAFKA_OPTS="{{ include "kafka-k8s.kafka.jvmOptions" (list . .Values) }}"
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
# A broker that stops asks the controllers first. Where a whole cluster stops, the last ones would ask for minutes.
answers() { timeout 2 bash -c ": </dev/tcp/$1" 2>/dev/null; }
asks_in_vain() {
{{- if .Values.tls.enabled }}
  answers localhost/9191 || return 1
{{- else }}
  answers localhost/9091 || return 1
{{- end }}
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

{{- define "kafka-k8s.kafka.broker.stop.sh" -}}
#!/bin/sh
{{- if .Values.controller.enabled }}
# Before this broker stops: waits, for 180 seconds at most, while a partition that it has in sync lacks another replica.
{{- else if include "kafka-k8s.kafka.majority" . | int | lt 0 }}
# Before this broker stops: waits, for 180 seconds at most, while a partition that it has in sync lacks another replica,
{{- else }}
# Before this broker stops: waits, for 180 seconds at most, while a partition that it has in sync lacks another replica.
{{- end }}
{{- /* Several controllers, dedicated controllers */}}
{{- if and (include "kafka-k8s.kafka.majority" . | int | lt 0) (not .Values.controller.enabled) }}
# or the other controllers are no majority.
{{- end }}
# To stop it at once: rm /run/kafka/in-sync
. /etc/kafka-k8s/functions.sh
# A server that hangs does not hear the order to stop.
if [ -f /run/kafka/in-sync ] && [ -f /run/kafka/silent ] && { ! answers localhost || hangs; }; then kill_server; exit 0; fi
[ ! -f /run/kafka/in-sync ] || echo stops >/run/kafka/in-sync
{{- /* Several controllers, dedicated controllers */}}
{{- if and (include "kafka-k8s.kafka.majority" . | int | lt 0) (not .Values.controller.enabled) }}
voters() { sed -n 's/^controller[.]quorum[.]voters=//p' /etc/kafka-k8s/server.properties | tr , '\n' | sed 's/.*@//; s/:.*//'; }
{{- end }}
# Whether each partition that this broker has in sync has all other replicas.
{{- if .Values.tls.enabled }}
replaceable() { timeout $((end + 20 - $(up))) /opt/kafka/bin/kafka-run-class.sh io.github.kafkak8s.node.NodeTool replaceable --bootstrap-server "$host:9191" --command-config /etc/kafka-k8s/admin.properties --id "$id" >/dev/null 2>&1; }
{{- else }}
replaceable() { timeout $((end + 20 - $(up))) /opt/kafka/bin/kafka-run-class.sh io.github.kafkak8s.node.NodeTool replaceable --bootstrap-server "$host:9091" --id "$id" >/dev/null 2>&1; }
{{- end }}
{{- if .Values.controller.enabled }}
may_stop() { replaceable; }
{{- else if include "kafka-k8s.kafka.majority" . | int | lt 0 }}
may_stop() { others {{ include "kafka-k8s.kafka.majority" . | int }} "$(voters)" && replaceable; }
{{- else }}
may_stop() { replaceable; }
{{- end }}
# The pod knows its own name from /etc/hosts, even when its Service is gone.
{{- if .Values.tls.enabled }}
reachable() { for _ in 1 2 3; do timeout 5 bash -c ": </dev/tcp/$host/9191 </dev/tcp/${host#*.}/9191" 2>/dev/null && return; sleep 1; done; return 1; }
{{- else }}
reachable() { for _ in 1 2 3; do timeout 5 bash -c ": </dev/tcp/$host/9091 </dev/tcp/${host#*.}/9091" 2>/dev/null && return; sleep 1; done; return 1; }
{{- end }}
end=$(($(up) + 160))
while [ -f /run/kafka/in-sync ] && [ "$(up)" -lt "$end" ] && reachable && ! may_stop; do sleep 2; done
{{ end -}}
