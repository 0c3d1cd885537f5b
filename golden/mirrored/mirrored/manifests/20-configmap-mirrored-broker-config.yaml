apiVersion: v1
kind: ConfigMap
metadata:
  name: mirrored-broker-config
  namespace: kafka
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: mirrored
    app.kubernetes.io/managed-by: kafka-k8s
    app.kubernetes.io/name: kafka
data:
  facts.properties: |
    cluster-id=881c58c3d0d792eb18020A
    format=3
    node-ids=0
    offers=9091 PLAINTEXT;9092 PLAINTEXT;9093 PLAINTEXT;User:;the listener CLIENT
    uses=9091 PLAINTEXT;9093 PLAINTEXT
  functions.sh: |
    #!/bin/sh
    # What ready.sh and stop.sh have in common.
    host="$POD_NAME.mirrored-broker-headless.kafka.svc.cluster.local"
    id=${POD_NAME##*-}
    export KAFKA_HEAP_OPTS="-Xmx64m -XX:+ExitOnOutOfMemoryError" KAFKA_JVM_PERFORMANCE_OPTS="-XX:+UseSerialGC -XX:TieredStopAtLevel=1"
    up() { cut -d. -f1 /proc/uptime; }

    # answers HOST: whether the server there says anything, or closes the connection. One that hangs accepts connections, too.
    answers() {
      timeout 6 bash -c 'trap "" PIPE; exec 3<>"/dev/tcp/$1/9091" && { printf "\0\0\0\12\0\22\0\0\0\0\0\1\377\377" >&3; read -r -t 5 -u 3 -d "" _; [ $? -le 128 ]; }' - "$1" 2>/dev/null
    }

    hosts() { i=0; while [ $i -lt "$2" ]; do echo "$1-$i$3"; i=$((i + 1)); done; }
    # others NUMBER: whether so many of the other servers answer.
    others() {
      missing=$1
      for other in $(hosts mirrored-broker 3 .mirrored-broker-headless.kafka.svc.cluster.local); do
        [ "$other" = "$host" ] || ! answers "$other" || missing=$((missing - 1))
        [ $missing -gt 0 ] || return 0
      done
      return 1
    }

    # A server that hangs hears no other signal. start.sh is process 1, and ends with it.
    kill_server() {
      for stat in /proc/[0-9]*/stat; do
        { read -r pid name _ parent _ <"$stat"; } 2>/dev/null
        [ "$name $parent" != "(java) 1" ] || kill -9 "$pid"
      done
    }
  log4j2.yaml: |
    # Rendered by kafka-k8s: to the container's output only.
    Configuration:
      Appenders:
        Console:
          name: stdout
          PatternLayout:
            pattern: "[%d] %p %m (%c)%n"
      Loggers:
        Root:
          level: INFO
          AppenderRef:
            ref: stdout
  ready.sh: |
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
  server.properties: |
    # Rendered by kafka-k8s. start.sh adds node.id and advertised.listeners.

    # Coordination
    process.roles=broker,controller
    controller.quorum.voters=0@mirrored-broker-0.mirrored-broker-headless.kafka.svc.cluster.local:9093,1@mirrored-broker-1.mirrored-broker-headless.kafka.svc.cluster.local:9093,2@mirrored-broker-2.mirrored-broker-headless.kafka.svc.cluster.local:9093
    controller.listener.names=CONTROLLER

    # Listeners
    listeners=REPLICATION://:9091,CLIENT://:9092,CONTROLLER://:9093
    listener.security.protocol.map=REPLICATION:PLAINTEXT,CLIENT:PLAINTEXT,CONTROLLER:PLAINTEXT
    inter.broker.listener.name=REPLICATION

    # Storage
    log.dirs=/var/lib/kafka/data/logs

    # Replication
    default.replication.factor=3
    min.insync.replicas=2
    offsets.topic.replication.factor=3
    transaction.state.log.replication.factor=3
    transaction.state.log.min.isr=2
    share.coordinator.state.topic.replication.factor=3
    share.coordinator.state.topic.min.isr=2
  start.sh: |
    #!/bin/sh
    # Completes server.properties with what differs between the pods, and runs Kafka.
    set -eu
    # Without a trap, process 1 ignores the order to stop.
    trap 'exit 143' TERM
    # An emptyDir survives a restart of the container.
    rm -f /run/kafka/in-sync
    config=/run/kafka/server.properties
    host="$POD_NAME.mirrored-broker-headless.kafka.svc.cluster.local"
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
    /opt/kafka/bin/kafka-storage.sh format --cluster-id 881c58c3d0d792eb18020A --config "$config" --ignore-formatted

    # Set here and not in the container: there, each tool run with kubectl exec would use them too.
    export KAFKA_HEAP_OPTS="-Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError"
    export KAFKA_LOG4J_OPTS="-Dlog4j2.configurationFile=/etc/kafka-k8s/log4j2.yaml"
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
  stop.sh: |
    #!/bin/sh
    # Before this broker stops: waits, for 180 seconds at most, while a partition that it has in sync lacks another replica,
    # or the other controllers are no majority.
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
    may_stop() { others 2 && replaceable; }
    # The pod knows its own name from /etc/hosts, even when its Service is gone.
    reachable() { for _ in 1 2 3; do timeout 5 bash -c ": </dev/tcp/$host/9091 </dev/tcp/${host#*.}/9091" 2>/dev/null && return; sleep 1; done; return 1; }
    end=$(($(up) + 160))
    while [ -f /run/kafka/in-sync ] && [ "$(up)" -lt "$end" ] && reachable && ! may_stop; do sleep 2; done
