apiVersion: v1
kind: ConfigMap
metadata:
  name: stock-zookeeper-config
  namespace: kafka
  labels:
    app.kubernetes.io/component: zookeeper
    app.kubernetes.io/instance: stock
    app.kubernetes.io/managed-by: kafka-k8s
    app.kubernetes.io/name: kafka
data:
  certificates.sh: |
    #!/bin/sh
    # Puts each key into one file with its certificates, as the server wants them. With "watch", does so again when they were
    # renewed, and has the server read them: one that starts with expired ones fails.
    # Certificates of Issuer kafka-ca
    set -u
    copy() {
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
    known=$(files)
    while sleep 60 && kill -0 "$PPID" 2>/dev/null; do
      now=$(files)
      [ "$now" = "$known" ] || ! copy || known=$now
    done
  facts.properties: |
    format=3
    offers=servers with TLS
    uses=servers with TLS
  functions.sh: |
    #!/bin/sh
    # The functions that the other scripts share.
    host="$POD_NAME.stock-zookeeper-headless.kafka.svc.cluster.local"
    up() { cut -d. -f1 /proc/uptime; }

    # answers HOST: whether the server there sends a byte. A server that hangs accepts connections, too.
    # This pod's server may also close the connection. For another host, a mesh's proxy does that when the server is down.
    answers() {
      timeout 6 bash -c 'trap "" PIPE; exec 3<>"/dev/tcp/$1/2281" && { printf "\26\3\1\0\144\1\0\0\140\3\3%032d\0\0\12\23\1\300\57\300\53\300\60\300\54\1\0\0\55\0\53\0\5\4\3\4\3\3\0\63\0\2\0\0\0\12\0\10\0\6\0\27\0\30\0\31\0\15\0\16\0\14\4\3\5\3\6\3\10\4\4\1\10\7" 0 >&3; read -r -t 5 -n 1 -u 3 -d "" _ || { [ $? -le 128 ] && [ "$1" = localhost ]; }; }' - "$1" 2>/dev/null
    }

    hosts() { i=0; while [ $i -lt "$2" ]; do echo "$1-$i$3"; i=$((i + 1)); done; }
    peers() { hosts stock-zookeeper 3 .stock-zookeeper-headless.kafka.svc.cluster.local; }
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

    if [ "${POD_NAME%-*}" != "stock-zookeeper" ]; then
      refuse name "${POD_NAME%-*}" "stock-zookeeper"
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
    /bin/sh /etc/kafka-k8s/certificates.sh
    /bin/sh /etc/kafka-k8s/certificates.sh watch &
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
    reachable() { for _ in 1 2 3; do timeout 5 bash -c ": </dev/tcp/$host/2281 </dev/tcp/${host#*.}/2281" 2>/dev/null && return; sleep 1; done; return 1; }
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

    # TLS for brokers and between the servers; the other port is only for probes.
    clientPortAddress=127.0.0.1
    secureClientPort=2281
    serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory
    sslQuorum=true
    sslQuorumReloadCertFiles=true
    client.certReload=true
    ssl.clientAuth=need
    ssl.keyStore.type=PEM
    ssl.keyStore.location=/run/kafka-tls/cluster.pem
    ssl.trustStore.type=PEM
    ssl.trustStore.location=/etc/kafka-tls/cluster/ca.crt
    ssl.quorum.clientAuth=need
    ssl.quorum.keyStore.type=PEM
    ssl.quorum.keyStore.location=/run/kafka-tls/cluster.pem
    ssl.quorum.trustStore.type=PEM
    ssl.quorum.trustStore.location=/etc/kafka-tls/cluster/ca.crt

    server.1=stock-zookeeper-0.stock-zookeeper-headless.kafka.svc.cluster.local:2888:3888
    server.2=stock-zookeeper-1.stock-zookeeper-headless.kafka.svc.cluster.local:2888:3888
    server.3=stock-zookeeper-2.stock-zookeeper-headless.kafka.svc.cluster.local:2888:3888
