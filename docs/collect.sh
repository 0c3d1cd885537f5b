#!/bin/sh
# Collects what "mvn kafka-k8s:import" needs to know about the Kafka clusters in one namespace. See takeover.md.
#
#     sh collect.sh NAMESPACE >running.yaml
#
# The script changes nothing: it runs only "kubectl get", "kubectl version" and "kubectl exec". It reads no Secret object.
# Of all variables, commands, ConfigMaps and broker settings, it prints only the values of Kafka's own settings that are not secret.

# The programs in single quotes are for awk or for a pod, so this shell must not expand them.
# shellcheck disable=SC2016
set -u
# Git Bash would turn the pods' paths into Windows paths.
export LC_ALL=C MSYS_NO_PATHCONV=1

if [ $# -ne 1 ]; then
  echo "Usage: sh collect.sh NAMESPACE >running.yaml" >&2
  exit 2
fi
namespace=$1

# Mebibytes that one of Kafka's tools needs. The tool shares the broker's memory limit, and must not get the broker killed.
TOOL_MEMORY=200

# Programs for the pods. Some images have neither sed, grep nor awk, so these programs use only sh, cat and tr.

# Prints how Kafka was started, each line with a label. Start scripts copy and complete files, so only the process tells which files count.
READ_PROCESS='
processes=${PROCESSES:-/proc}
labelled() { while IFS= read -r line || [ -n "$line" ]; do printf "%s %s\n" "$1" "$line"; done <"$2"; }
IFS="
"
for process in "$processes"/[0-9]*; do
  # A pod can share its processes between containers, or with the node.
  [ "$(cat "$process/cgroup" 2>/dev/null)" = "$(cat "$processes/self/cgroup")" ] || continue
  main= file= jaas= jars= before= heap= overrides=
  set -f
  for word in $(tr "\000\n" "\n " 2>/dev/null <"$process/cmdline"); do
    if [ -z "$main" ]; then
      case $before in -cp | -classpath) jars=$word ;; esac
      case $word in
        kafka.Kafka | */kafka.Kafka | io.confluent.*Kafka) main=$word ;;
        -Djava.security.auth.login.config=*) jaas=${word##*=} ;;
        -Xmx*) heap=$word ;;
        -XX:MaxRAMPercentage=*) case $heap in -Xmx*) ;; *) heap=$word ;; esac ;;
      esac
    elif [ -z "$file" ]; then
      case $word in start | -*) ;; *) file=$word ;; esac
    elif [ "$word" != --override ]; then
      overrides="$overrides${IFS}override ${word#--override=}"
    fi
    before=$word
  done
  set +f
  [ -n "$file" ] || continue
  cd "$process/cwd" 2>/dev/null
  [ -r "$file" ] || { echo "unreadable $file"; exit 0; }
  echo "environment $process/environ"
  labelled file "$file"
  printf "%s\n" "heap $heap$overrides"
  [ ! -r "$jaas" ] || labelled jaas "$jaas"
  for jar in $(printf %s "$jars" | tr : "\n"); do
    case ${jar##*/} in kafka_2.*.jar) echo "jar ${jar##*/}"; echo "home ${jar%/*}/.." ;; esac
  done
  for group in "${CGROUPS:-/sys/fs/cgroup}" /sys/fs/cgroup/memory; do
    for limit in "$group/memory.max" "$group/memory.limit_in_bytes"; do
      if [ -r "$limit" ]; then labelled limit "$limit"; labelled memory "$group/memory.stat"; exit 0; fi
    done
  done
  exit 0
done'

# Prints meta.properties, and the path and the mount point of each log directory. Arguments: log.dirs, and the mount paths of the pod's volumes.
READ_DISKS='
paths= mounts=
IFS=,
set -f
for dir in $1; do
  path=$(cd "$dir" && pwd -P) || exit 1
  mount=/
  while IFS=" " read -r _ _ _ _ point _; do
    point=$(printf %b "$point")
    case $path/ in "$point"/*) [ ${#point} -lt ${#mount} ] || mount=$point ;; esac
  done <"${PROCESSES:-/proc}/self/mountinfo"
  # The path of a volume can lead through a symbolic link.
  for declared in $2; do
    if [ "$(cd "$declared" 2>/dev/null && pwd -P)" = "$mount" ]; then path=${declared%/}${path#"$mount"} mount=$declared; break; fi
  done
  [ -n "$paths" ] || cat "$dir/meta.properties" || exit 1
  paths=${paths:+$paths,}$path mounts=${mounts:+$mounts,}$mount
done
printf "\npaths=%s\nmounts=%s\n" "$paths" "$mounts"'

# Runs one of Kafka's tools with the client settings on standard input. Arguments: Kafka's folder, the tool, the server, the file with the
# variables of Kafka's process, the names of the variables that the client settings refer to, and the tool's options.
# A start script can create such a variable, as Strimzi's does for the keystore's password. The values never leave the pod.
# The tool must not inherit the broker's other variables, because it would claim the broker's metrics port and heap.
RUN_TOOL='
for name in $5; do
  entry=$(tr "\000\n" "\n\001" <"$4" | while IFS= read -r line; do case $line in ("$name"=*) printf %s "$line" ;; esac; done | tr "\001" "\n")
  [ -z "$entry" ] || export "$entry"
done
unset JMX_PORT KAFKA_JMX_OPTS KAFKA_OPTS KAFKA_LOG4J_OPTS KAFKA_GC_LOG_OPTS JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
export KAFKA_HEAP_OPTS="-Xms16m -Xmx96m" KAFKA_JVM_PERFORMANCE_OPTS="-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData" LOG_DIR=/tmp
PATH=$1/bin:$PATH
tool=$(command -v "$2.sh" || command -v "$2") || { echo "The image has no $2." >&2; exit 1; }
server=$3
shift 5
# Only root may open the pipe of "kubectl exec" again.
cat | "$tool" --bootstrap-server "$server" --command-config /dev/stdin "$@"'

# Programs for awk on this machine.

# Decides which values may be printed. Plugins and applications name their passwords as they like, so a value passes only if its key
# begins like one of Kafka's settings. Unless the value is a number, the key must also end like one.
VISIBLE='
function visible(key, value) {
  if (value ~ /^(true|false)$/) return 1
  if (value ~ /[^\t -~]/ || value ~ /:\/\/[^\/ ]*:[^\/ ]*@/) return 0
  key = tolower(key)
  sub(/^listener[.]name[.][^.]*[.]((plain|scram-sha-[0-9]*|oauthbearer|gssapi)[.])?/, "", key)
  if (key ~ /^(listeners|port|host[.]name|super[.]users|config[.]providers|ssl[.]client[.]auth|client[.]quota[.]callback[.]class)$/) return 1
  if (key ~ /pass|pwd|secret|jaas|credential|private|[.-](key|chain|certificates|pin|pw|token)$/) return 0
  if (key !~ /^(add|advertised|allow|alter|authorizer|auto|background|broker|compression|connections?|control|controlled|controller)[.]/ &&
    key !~ /^(cordoned|create|default|delegation|delete|early|eligible|errors|fetch|follower|group|initial|inter|internal|kafka[.]metrics)[.]/ &&
    key !~ /^(leader|listener|log|max|message|metadata|metrics?|min|node|num|offsets?|principal|process|producer|queued|quota|remote)[.]/ &&
    key !~ /^(replica|replication|request|reserved|sasl|security|server|share|socket|ssl|telemetry|transaction|transactional)[.]/ &&
    key !~ /^(unclean|unstable|zookeeper)[.]/) return 0
  return value ~ /^[-+0-9.eE]*$/ ||
    key ~ /[.](algorithm|assignors|class|clientcnxnsocket|connect|dirs?|implementation|level|listeners|location|map|mechanisms|names?)$/ ||
    key ~ /[.](overrides|path|policy|prefix|protocols?|providers?|rack|reporters|roles|rules|servers|suites|tags|type|version|voters)$/
}
function split_setting(line) {
  if (!match(line, /^[ \t]*([a-z][A-Za-z0-9_-]*([.][A-Za-z0-9_-]+)+|listeners|port)([ \t]*[=:][ \t]*|[ \t]+)/)) return 0
  value = substr(line, RLENGTH + 1)
  key = substr(line, 1, RLENGTH)
  gsub(/[ \t=:]/, "", key)
  sub(/[ \t]+$/, "", value)
  return 1
}'

# Filters the JSON of kubectl, which has one value in each line, and indents by four spaces.
HIDE_IN_OBJECTS=$VISIBLE'
function variable(name, text) {
  if (name ~ /^KAFKA_(CLIENT_USERS|(CONTROLLER|INTER_BROKER)_USER)$/) return 1
  if (name == "KAFKA_HEAP_OPTS") return text !~ /-D|agent/
  return sub(/^KAFKA_(CFG_)?|^SERVER_/, "", name) && gsub(/_/, ".", name) >= 0 && visible(name, text)
}
function settings_of(file,    lines, count, i, kept) {
  gsub(/\\\\/, "\\\\u005c", file)
  gsub(/\\r/, "", file)
  count = split(file, lines, /\\n/)
  for (i = 1; i <= count; i++) {
    if (split_setting(lines[i]) && value !~ /\\/ && visible(key, value)) kept = kept key "=" value "\\n"
  }
  return kept
}
{
  match($0, /^ */)
  depth = RLENGTH / 4
  start = RLENGTH
  field = ""
  if (match($0, /^ *"([^"\\]|\\.)*": /)) { field = substr($0, start + 2, RLENGTH - start - 4); start = RLENGTH }
  text = substr($0, start + 1)
  if (text == "{" || text == "[") {
    path[depth] = field == "" ? path[depth - 1] : field
    # Of the logins of Strimzi, import needs only the type and the names of the super users.
    closed[depth] = closed[depth - 1] || field ~ /^(authentication|authorization|tieredStorage|jmxOptions|logging)$/
    name = ""
  }
  if (text !~ /^"/) { print; next }
  comma = sub(/,$/, "", text) ? "," : ""
  text = substr(text, 2, length(text) - 2)
  parent = path[depth - 1]
  shown = 1
  if (parent == "annotations") shown = field ~ /^(meta[.]helm[.]sh|strimzi[.]io)\//
  else if (closed[depth - 1]) shown = field == "type" || parent == "superUsers"
  else if (parent == "data" && text ~ /\\n/) text = settings_of(text)
  else if (parent == "data") shown = variable(field, text)
  else if (field == "value" && parent != "tolerations") shown = variable(name, text)
  else if (parent == "config" && path[depth - 2] != "spec") shown = visible(field, text)
  else if (parent ~ /^(command|args|binaryData|options|volumeAttributes|conditions|httpGet|gitRepo)$/) shown = 0
  if (field == "name") name = text
  print substr($0, 1, start) "\"" (shown ? text : "(hidden)") "\"" comma
}'

# Turns the output of READ_PROCESS into one line for each setting. As in Kafka, the last line with a key counts, and options come last.
JOIN_SETTINGS=$VISIBLE'
function add(line) { if (split_setting(line)) all[key] = value }
{ sub(/\r$/, "") }
/^file / {
  line = substr($0, 6)
  sub(/^[ \t]+/, "", line)
  if (open == "" && line ~ /^[#!]/) next
  open = open line
  if (match(line, /\\+$/) && RLENGTH % 2) open = substr(open, 1, length(open) - 1)
  else { add(open); open = "" }
}
/^override / { line = substr($0, 10); gsub(/\\/, "&&", line); add(line) }
END { for (key in all) print key "=" all[key] }'

# Of a JAAS entry, import needs the names of the users.
HIDE_IN_SETTINGS=$VISIBLE'
split_setting($0) {
  if (visible(key, value)) { print; next }
  users = ""
  gsub(/\\/, "", value)
  gsub(/"[^"]*"/, "", value)
  while (key ~ /jaas/ && match(value, / user_[A-Za-z0-9._@-]+=/)) {
    users = users substr(value, RSTART, RLENGTH)
    value = substr(value, RSTART + RLENGTH)
  }
  print key "=(hidden)" users
}'

# Leaves out defaults, except for the keys of the file: these show that the file has changed since the start.
HIDE_IN_ANSWER=$VISIBLE'
/^(All configs for broker [0-9]*|Default configs for brokers in the cluster) are:$/ { print; next }
split_setting($0) && sub(/ ?sensitive=false synonyms=.*/, "", value) && visible(key, value) && (/BROKER_CONFIG:/ || index("," keys, "," key ","))'

# Prints the settings with which a tool logs in as the broker itself does. Input: the settings, and the lines of the JAAS file.
CLIENT_SETTINGS='
/^jaas / { if ($0 !~ /^jaas [ \t]*\/\//) file = file " " substr($0, 6); next }
{ at = index($0, "="); all[substr($0, 1, at - 1)] = substr($0, at + 1) }
END {
  prefix = "listener.name." tolower(listener) "."
  for (key in all) if (key ~ /^(ssl[.](key|truststore)|config[.]providers)/) print key "=" all[key]
  for (key in all) if (index(key, prefix "ssl.") == 1) print substr(key, length(prefix) + 1) "=" all[key]
  print "security.protocol=" protocol "\nssl.endpoint.identification.algorithm=\nrequest.timeout.ms=15000\ndefault.api.timeout.ms=30000"
  if (protocol !~ /SASL/) exit
  mechanism = all["sasl.mechanism.inter.broker.protocol"]
  entry = all[prefix tolower(mechanism) ".sasl.jaas.config"]
  gsub(/[\r\t]/, " ", file)
  module = mechanism == "PLAIN" ? "Plain" : "Scram"
  if (entry == "" && sub(/.*KafkaServer/, "", file) && match(file, "org[.a-z]*" module "LoginModule([^\";]|\"[^\"]*\")*;")) {
    entry = substr(file, RSTART, RLENGTH)
    gsub(/\\/, "&&", entry)
  }
  print "sasl.mechanism=" (mechanism == "" ? "GSSAPI" : mechanism) "\nsasl.jaas.config=" entry
}'

indent() { sed "s/^/$1/"; }

# Prints standard input as a text of the current pod.
section() {
  echo "  $1: |2"
  tr -cd '\t\n -~' | indent '    '
}

# Tells both the user and import what is missing.
unread() {
  echo "$pod: could not read $1." >&2
  problems="$problems$1
"
}

in_pod() {
  program=$1
  shift
  kubectl exec -i -n "$namespace" "$pod" -c "$container" -- sh -c "$program" sh "$@"
}

labelled() { printf '%s\n' "$process" | sed -n "s/^$1 //p"; }

setting() { printf '%s\n' "$settings" | sed -n "s/^$1=//p" | tr -d '\\ '; }

# Prints what follows a listener's name in a setting that lists listeners.
of_listener() { setting "$1" | tr , '\n' | awk -v name="$listener" 'toupper($0) ~ "^" name ":" { print substr($0, length(name) + 2) }'; }

use_listener() {
  listener=$(printf %s "$1" | tr '[:lower:]' '[:upper:]')
  protocol=$(of_listener listener.security.protocol.map | tr '[:lower:]' '[:upper:]')
  protocol=${protocol:-$listener}
  server=$(of_listener listeners | sed -e 's|^//||' -e 's/^0[.]0[.]0[.]0:/:/' -e 's/^\[::]:/:/' -e 's/^:/localhost:/')
  server=${server:-localhost:9092}
}

# Passwords travel through standard input, so no process list shows them.
tool() {
  name=$1
  shift
  client=$({ printf '%s\n' "$settings"; printf '%s\n' "$process" | grep '^jaas '; } |
    awk -v listener="$listener" -v protocol="$protocol" "$CLIENT_SETTINGS")
  # A reference to a variable has the form ${PROVIDER:NAME}.
  variables=$(printf '%s\n' "$client" | tr '$' '\n' | sed -n 's/^{[^:}]*:\([A-Za-z_][A-Za-z0-9_]*\)}.*/\1/p' | sort -u | tr '\n' ' ')
  printf '%s\n' "$client" |
    in_pod "$RUN_TOOL" "$(labelled home | head -n 1)" "$name" "$server" "$(labelled environment)" "$variables" "$@" 2>/dev/null
}

# Prefers the brokers' own listener. With ACLs, Kafka would show a client without a login no topic, and no error either.
connect() {
  between=$(setting inter.broker.listener.name)
  between=${between:-$(setting security.inter.broker.protocol)}
  use_listener "${between:-PLAINTEXT}"
  topics=$(tool kafka-topics --describe) && return
  [ -z "$(setting authorizer.class.name)" ] || return
  for other in $(setting listener.security.protocol.map | tr , '\n' | sed -n 's/:PLAINTEXT$//p'); do
    case ",$between,$(setting controller.listener.names)," in *",$other,"*) continue ;; esac
    use_listener "$other"
    [ -n "$(of_listener listeners)" ] && topics=$(tool kafka-topics --describe) && return
  done
  return 1
}

has_memory_for_tools() {
  printf '%s\n' "$process" | awk -v needed="$TOOL_MEMORY" '
    $1 == "limit" && $2 ~ /^[0-9]+$/ { limit = $2 }
    $1 == "memory" && $2 ~ /^(anon|shmem|total_rss|total_shmem)$/ { used += $3 }
    END { exit limit && limit - used < needed * 1048576 }'
}

# Asks Kafka for what no file has.
ask_kafka() {
  if ! has_memory_for_tools; then
    unread "the topics and dynamic settings, because less than $TOOL_MEMORY MiB of the container's memory limit is free for Kafka's tools"
    return
  elif ! connect; then
    unread "the topics and dynamic settings, because kafka-topics is missing, is older than 2.2, or could not connect or log in"
    return
  fi
  # All StatefulSets of a cluster list the same topics, with the same IDs.
  listed=$(printf '%s\n' "$topics" | grep '^Topic:' | sort)
  if [ "$listed" = "$last_listed" ]; then
    :
  elif answer=$(tool kafka-configs --describe --entity-type topics); then
    printf '%s\n' "$answer" "$topics" | section topics
    last_listed=$listed
  else
    unread "the topics, because kafka-configs failed"
  fi
  if answer=$(tool kafka-configs --describe --entity-type brokers --all); then
    printf '%s\n' "$answer" | awk -v keys="$(printf '%s\n' "$settings" | sed 's/=.*//' | tr '\n' ,)" "$HIDE_IN_ANSWER" | section brokers
  else
    unread "the dynamic settings, because kafka-configs --all failed. That option needs Kafka 2.5 or newer"
  fi
  [ -n "$(setting process.roles)" ] || return
  if answer=$(tool kafka-metadata-quorum describe --status); then
    printf '%s\n' "$answer" | sed -n 's/^CurrentVoters:[[:space:]]*//p' | section voters
  else
    unread "the voters, because kafka-metadata-quorum failed"
  fi
}

describe_process() {
  settings=$(printf '%s\n' "$process" | awk "$JOIN_SETTINGS" | sort)
  printf '%s\n' "$settings" | awk "$HIDE_IN_SETTINGS" | section settings
  dirs=$(setting log.dirs)
  dirs=${dirs:-$(setting log.dir)}
  disks=$(in_pod "$READ_DISKS" "${dirs:-/tmp/kafka-logs}" "$(printf %s "$volumes" | tr ' ' ,)" </dev/null) ||
    unread "meta.properties, or the mounts of the log directories"
  jar=$(labelled jar | grep -v -e -test -e -sources -e doc.jar | head -n 1)
  [ -n "$jar" ] || unread "Kafka's version, because the class path has no jar of Kafka"
  zone=$(kubectl get node "$node" -o 'jsonpath={.metadata.labels.topology\.kubernetes\.io/zone}' 2>/dev/null) ||
    [ -z "$(setting broker.rack)" ] || unread "the zone of the node $node"
  printf '%s\n' "container=$container" "address=$address" "zone=$zone" "jar=$jar" "heap=$(labelled heap)" "$disks" | section facts
  # One broker answers for all pods of its StatefulSet.
  [ "$(setting process.roles)" != controller ] || return
  case " $asked " in *" $owner "*) return ;; esac
  asked="$asked $owner"
  ask_kafka
}

# Prints nothing for a pod that certainly runs no Kafka.
describe_pod() {
  problems='' failed=''
  for container in $containers; do
    process=$(in_pod "$READ_PROCESS" </dev/null 2>/dev/null) || failed="$failed $container"
    [ -z "$process" ] || break
  done
  [ -n "$process$failed" ] || return
  printf '%s\n' "- apiVersion: kafka-k8s/v1" "  kind: RunningPod" "  metadata: {name: \"$pod\", namespace: \"$namespace\"}"
  case $process in
    '') unread "the container$failed, because kubectl exec failed. If Kafka runs there, check that the pod is up, and that you may use kubectl exec" ;;
    unreadable*) unread "the file $(labelled unreadable), with which Kafka was started" ;;
    *) echo "$pod runs Kafka." >&2; describe_process ;;
  esac
  [ -z "$problems" ] || printf %s "$problems" | section unread
}

print_objects() { printf '%s\n' "$1" | tr -d '\r' | awk "$HIDE_IN_OBJECTS" | indent '  ' | sed '1s/^ /-/'; }

objects=$(kubectl get statefulset,deployment,service,configmap,pvc -n "$namespace" -o json) || exit 1
pods=$(kubectl get pods -n "$namespace" -o 'jsonpath={range .items[*]}{.metadata.name}|{.status.phase}|{.status.podIP}|{.spec.nodeName}|{.metadata.ownerReferences[0].kind}/{.metadata.ownerReferences[0].name}|{.spec.containers[*].name}|{.spec.containers[*].volumeMounts[*].mountPath}|{.spec.containers[*].image}{"\n"}{end}') || exit 1
if [ -z "$pods" ]; then
  echo "The namespace $namespace has no pods. Check its name, and the context of kubectl." >&2
  exit 1
fi
minor=$(kubectl version -o json 2>/dev/null | sed -n '/serverVersion/,$s/.*"minor": "\([0-9]*\).*/\1/p')

printf '%s\n' "apiVersion: v1" "items:" "- apiVersion: kafka-k8s/v1" "  kind: Collection" "  metadata: {name: collect.sh, namespace: \"$namespace\"}" \
  "  kubernetes: \"1.$minor\""
if ! policies=$(kubectl get networkpolicy.networking.k8s.io -n "$namespace" -o json); then
  echo "Could not list the NetworkPolicies." >&2
  echo "  networkPolicies: unread"
  policies=''
fi
print_objects "$objects"
[ -z "$policies" ] || print_objects "$policies"
for kind in kafkas kafkanodepools kafkatopics; do
  # Without Strimzi, Kubernetes does not know these kinds.
  if objects=$(kubectl get "$kind.kafka.strimzi.io" -n "$namespace" -o json 2>/dev/null); then print_objects "$objects"; fi
done

asked='' last_listed=''
# Kafka runs in a StatefulSet, or in a pod whose name, container or image says so.
printf '%s\n' "$pods" | tr -d '\r' | grep -iE 'kafka|broker|cp-server|[|]StatefulSet/' |
  while IFS='|' read -r pod phase address node owner containers volumes _; do
    case $phase/$owner in Succeeded/* | Failed/* | */Job/*) ;; *) describe_pod </dev/null ;; esac
  done
# By this last line, import knows that the file is complete.
echo "kind: List"
