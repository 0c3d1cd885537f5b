apiVersion: v1
kind: ConfigMap
metadata:
  name: zoo-config
  namespace: kafka
  labels:
    app.kubernetes.io/component: zookeeper
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: kafka-k8s
    app.kubernetes.io/name: kafka
data:
  facts.properties: |
    format=3
    offers=servers without TLS
    uses=servers without TLS
  functions.sh: |
    #!/bin/sh
    # The functions that the other scripts share.
    host="$POD_NAME.zookeeper.kafka.svc.cluster.local"
    up() { cut -d. -f1 /proc/uptime; }

    # answers HOST: whether the server there sends a byte. A server that hangs accepts connections, too.
    # This pod's server may also close the connection. For another host, a mesh's proxy does that when the server is down.
    answers() {
      timeout 6 bash -c 'trap "" PIPE; exec 3<>"/dev/tcp/$1/2181" && { echo srvr >&3; read -r -t 5 -n 1 -u 3 -d "" _ || { [ $? -le 128 ] && [ "$1" = localhost ]; }; }' - "$1" 2>/dev/null
    }

    hosts() { i=0; while [ $i -lt "$2" ]; do echo "$1-$i$3"; i=$((i + 1)); done; }
    peers() { hosts zoo 3 .zookeeper.kafka.svc.cluster.local; }
    # others NUMBER [HOSTS]: whether so many of the other servers answer.
    others() {
      missing=$1
      for other in ${2:-$(peers)}; do
        [ "$other" = "$host" ] || ! answers "$other" || missing=$((missing - 1))
        [ $missing -gt 0 ] || return 0
      done
      return 1
    }

    # A server that hangs hears no other signal. start.sh is its parent, and ends with it.
    kill_server() {
      for stat in /proc/[0-9]*/stat; do
        { read -r pid name _ parent _ <"$stat"; } 2>/dev/null
        if [ "$name" = "(java)" ] && tr '\0' '\n' 2>/dev/null <"/proc/$parent/cmdline" | grep -q '/start[.]sh$'; then kill -9 "$pid"; fi
      done
    }
  refuse-copy.sh: |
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
    if [ -n "$namespaces" ] && ! echo "$namespaces" | grep -qxF "kafka"; then
      refuse namespace "$(echo "$namespaces" | head -n 1)" "kafka"
    fi

    if [ "${POD_NAME%-*}" != "zoo" ]; then
      refuse name "${POD_NAME%-*}" "zoo"
    fi
  start.sh: |
    #!/bin/sh
    # Gives this server its id, and runs ZooKeeper.
    set -eu
    # Without a trap, process 1 ignores the order to stop.
    trap 'exit 143' TERM
    # The next line restarts no pod when it changes.
    /bin/sh /etc/kafka-k8s/refuse-copy.sh
    echo "$((${POD_NAME##*-} + 1))" >/data/myid
    export SERVER_JVMFLAGS="-Xms512m -Xmx512m -XX:+ExitOnOutOfMemoryError"
    export JMXDISABLE=true
    set +e
    zkServer.sh start-foreground /etc/kafka-k8s/zoo.cfg &
    zookeeper=$!
    trap 'kill "$zookeeper"' TERM
    wait "$zookeeper"
    code=$?
    while kill -0 "$zookeeper" 2>/dev/null; do sleep 1; done
    exit "$code"
  stop.sh: |
    #!/bin/sh
    # Before this server stops: waits, for 600 seconds at most, until the others are a majority without it.
    . /etc/kafka-k8s/functions.sh
    # A server that hangs does not hear the order to stop.
    if ! answers localhost && ! answers localhost; then kill_server; exit 0; fi
    may_stop() { others 2; }
    # The pod knows its own name from /etc/hosts, even when its Service is gone.
    reachable() { for _ in 1 2 3; do timeout 5 bash -c ": </dev/tcp/$host/2181 </dev/tcp/${host#*.}/2181" 2>/dev/null && return; sleep 1; done; return 1; }
    end=$(($(up) + 600))
    while [ "$(up)" -lt "$end" ] && reachable && ! may_stop; do sleep 2; done
    # Brokers that stop at the same time cannot leave without this server.
    sleep 15
  zoo.cfg: |
    # Rendered by kafka-k8s. start.sh writes each server's id to /data/myid.
    clientPort=2181
    dataDir=/data
    dataLogDir=/datalog
    tickTime=2000
    initLimit=10
    syncLimit=5

    # Snapshots and logs are kept for ever by default.
    autopurge.purgeInterval=24
    autopurge.snapRetainCount=3

    # Probes ask with four-letter words; the HTTP admin server is one port less to guard.
    4lw.commands.whitelist=ruok,srvr
    admin.enableServer=false

    # A server's own DNS name may not resolve yet when it starts to listen.
    quorumListenOnAllIPs=true
    server.1=zoo-0.zookeeper.kafka.svc.cluster.local:2888:3888
    server.2=zoo-1.zookeeper.kafka.svc.cluster.local:2888:3888
    server.3=zoo-2.zookeeper.kafka.svc.cluster.local:2888:3888
