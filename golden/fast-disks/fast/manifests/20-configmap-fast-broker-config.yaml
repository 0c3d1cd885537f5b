apiVersion: v1
kind: ConfigMap
metadata:
  name: fast-broker-config
  namespace: kafka
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: fast
    app.kubernetes.io/managed-by: kafka-k8s
    app.kubernetes.io/name: kafka
binaryData:
  sidecar.jar: "UEsDBBQAAAgIAABgQQCQS75AHQcAAPgPAAArAAAAaW8vZ2l0aHViL2thZmthazhzL3NpZGVjYXIvSm14U2lkZWNhci5jbGFzc7VX+X8cZR1+3uxuZrN9S5YthEZtiZCGzW7atcWjdEuhjY1dzFHZSE0r6pvdd5NJZmfGmdk08b5AubxQwFtBrEdBCrgNKVC8QBHvA/U/0R/U7zuz6WabSYz6MZvPzrvv+3zv650X/7H0LIDr8VcNbQw7dCs3pXvTtcncrKjMitm9bs7Vy7IknNxN1flisNQQZUjOiDmRM4Q5lRubnJElj6F9v27q3gGGSLr/FobooFWWCUTQwRFDO21UhW4ydKVPDDeJi56jm1N5RZA4PF+StqdbpqvhEoYtPopUKoxdONGQZOhrkt8sKwYJ1+fkmC0doSArsCmG7U1swfSk49RsT5ZXYC5juNzH1DzdyM0oS4UzpBuk+hZ0KdWvIEQ6TOU4uhl6SUHbsarSm5Y1NzdTnVeuGrQMpZfl7CoZwnUTYHglx6uwjdzgLdiSYX+D5cVi8yGSVmwNKnb5OK5kiDtySnfJJg2vZui8CJNAD67m6MUOho4p6Y2QglaZ4cYQU06sErBSpBP4OBdwyGu4hoEvxybwVA/6OTLIMlxCogYpgp5TU+YzXJveGPcVRPkE+tCVwC68RkOOYdu6aI7d2MOwyZQnC7QpzBJ595oWqUGGtohtbCXwWrxew+sYtq5lMMcbsJeyWzfnrFlifV16NZuNCYtjH8O+1nyhp6OX3Jycty2HYpmb9jzblc4cLY+Mjx8t+ssgi+LYz6BN1nSjLB1VWQc4bsCNlAnK6QpBRZMOy5ZDlHaKfwfeiCENhxkuba2LKUl+fBOOEG584qg6X8UlQbQ3cbwZw6TEnDBqcqyiHL1+vjaYkw6jDJt93Q+a5aInHE8V2FGOt6jeECsZlkuJVMRbNYwv177PYXzasU6KSUNy3IJjxESUy8WabTvSdSUl9NaVGlwAU3kmMIETGo63NCsCSEExfTtuJValmuNI0ws2GS5rcV6wm1ds3snxLr+FzViqhW0m/UuzI8IeV6I0lEjhkKamgdKl5yI/jlrekFUzmy2IyrOoT5nCqzkEv+F/aAv7Mwfyyqk6xwxmKWWpRKSoUutZtsvnGuwqLvTIp6j/VzlMWBQFYdvGAsOVLfhKzSwpRXNDjUV+E94N6tFU3VeswZbDQ40mQVXYDHvT63JbTzeGkxzzWFBtU7o0ZPasnW+t7I86sqyXhCd9bd/L8T68n1xS0Q2qsmYVr0W0tlKK3Qc5PoQPU+Qqulke0h2lWVeL08b82AqDbGjDRzk+htvIHVSnDEdCTFgj6KGWqeQ3dKna5Mdxh4ZPMKRWC+a4E3dRW7Scw4Yr/bpg2J1el2FIz9JwT0v9BPomcDc+xfFpfIYkUOp5BbMs51U/iKYL/QV1fC/H5/B5cpFbm3R9IuWiQqF/tfEKfj/HA/gCdRZH2oZQLbwrPTgYCu7Blzi+jK8QuGI5o6JK4B3pjYxN6pSGqE6WRe/u8M4VwuS40u4bHA/iISKXZtk9RjekNa4Ex5sSaCSN/MeBXqdN+JV9iuPb+A4ZTokUGN7ashpCUjQbvsdxGo9QhVbFrKRxSVmtFPcHpzA9t1mW/8YBYSEoo4uy4pBleRRaYQeDkq4cZ/CEhscZrmrSBGMzN+x7hYCiItTUXuB4Ej+g7Kk2txheWqlSgzJgfkSYZUO6vcOWNVuz8+tq3kI4Tret/+4wELk+bf/q00FhGEWdWkhnOx6jy2p6Q3eDJM6qib7EcU4FOO5ZgV2dMTzFMBAyFQ6bnrMQFp4knrkoPZfFHk/ivLqK/ojjq/ga6ffDpMrq1hy6oNBPFfRnHN/EwwR9ga666Q2kaRIvJvBL/FrDr4hilXcCHYN8HFrOhNP4DcMD///Yh1x3QyISEseX4vg9DQ/Wo5s9jG6/BdOUju8ASXPwT9R/NqS6hj+3vJGEQUlMAKZrLU0MqL8YzRB6haLfGv26lJ5M7WbOIn7GB3QggU0E4rSOE9FmdBKMwGwbnbXT7stsmI2cw5aJTGTPWVw+ujO1dRGv2Bftjqa2R55BTx1XdUejtJiIpPqKdaRpHZmInEPfRCZGFAO0t5OAkTquPbYzdR0Rp/INQtbY3xfrjtVxfepgwOdxDBYV21jAKhPds4hCUdEHsJFlubELfJ9HdmcdY6fQO0xrTa2z50eyLyA+MHwKm7MDDyOeHajj5uz5RbytjnecIaM7KUO/TyZGsUQfshmCvnvR/k/ajmqY1FD0/7eA0fPviB+kR0fH3wiZUO9k5DDu0zNqbBVatWHK9/Qo7akIHMrUMb0EA3gKdhuyS5hTy/e00dcHGLKZJXwEqOP253D3yEBkILmrjk/W8dlkTq3uW8QXH1NRSiZU2TWiqO4FbfRszxLzr59unFOtNc63k2x1njqH8kQmW8e3lvBd4Cwe9XnRmbK5j1B10nERT+NZf/Ucfoyf+Kvn8XP8Ar8lfr/DHwiryvmPeBl/Qfe/AFBLAQIUABQAAAgIAABgQQCQS75AHQcAAPgPAAArAAAAAAAAAAAAAAAAAAAAAABpby9naXRodWIva2Fma2FrOHMvc2lkZWNhci9KbXhTaWRlY2FyLmNsYXNzUEsFBgAAAAABAAEAWQAAAGYHAAAAAA=="
data:
  facts.properties: |
    format=3
    node-ids=0
    offers=9091 PLAINTEXT;9092 PLAINTEXT;User:;the listener CLIENT
    uses=9091 PLAINTEXT
  functions.sh: |
    #!/bin/sh
    # What ready.sh and stop.sh have in common.
    host="$POD_NAME.fast-broker-headless.kafka.svc.cluster.local"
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
      for other in $(hosts fast-broker 5 .fast-broker-headless.kafka.svc.cluster.local); do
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
  jmx-exporter.yaml: |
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
  log4j.properties: |
    # Rendered by kafka-k8s: to the container's output only.
    log4j.rootLogger=INFO, stdout
    log4j.appender.stdout=org.apache.log4j.ConsoleAppender
    log4j.appender.stdout.layout=org.apache.log4j.PatternLayout
    log4j.appender.stdout.layout.ConversionPattern=[%d] %p %m (%c)%n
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
    # Rendered by kafka-k8s. start.sh adds broker.id and advertised.listeners.

    # Coordination
    zookeeper.connect=fast-zookeeper-0.fast-zookeeper-headless.kafka.svc.cluster.local:2181,fast-zookeeper-1.fast-zookeeper-headless.kafka.svc.cluster.local:2181,fast-zookeeper-2.fast-zookeeper-headless.kafka.svc.cluster.local:2181
    zookeeper.connection.timeout.ms=60000

    # Listeners
    listeners=REPLICATION://:9091,CLIENT://:9092
    listener.security.protocol.map=REPLICATION:PLAINTEXT,CLIENT:PLAINTEXT
    inter.broker.listener.name=REPLICATION

    # Storage
    log.dirs=/var/lib/kafka/data/logs

    # Replication
    default.replication.factor=2
    min.insync.replicas=1
    offsets.topic.replication.factor=2
    transaction.state.log.replication.factor=2
    transaction.state.log.min.isr=1
  start.sh: |
    #!/bin/sh
    # Completes server.properties with what differs between the pods, and runs Kafka.
    set -eu
    # Without a trap, process 1 ignores the order to stop.
    trap 'exit 143' TERM
    # An emptyDir survives a restart of the container.
    rm -f /run/kafka/in-sync
    config=/run/kafka/server.properties
    host="$POD_NAME.fast-broker-headless.kafka.svc.cluster.local"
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
    export KAFKA_HEAP_OPTS="-Xms2048m -Xmx2048m -XX:+ExitOnOutOfMemoryError"
    export KAFKA_LOG4J_OPTS="-Dlog4j.configuration=file:/etc/kafka-k8s/log4j.properties"
    export KAFKA_JMX_OPTS="-Dcom.sun.management.jmxremote.host=127.0.0.1 -Dcom.sun.management.jmxremote.port=5555 -Dcom.sun.management.jmxremote.rmi.port=5555 -Djava.rmi.server.hostname=127.0.0.1 -Dcom.sun.management.jmxremote.authenticate=false -Dcom.sun.management.jmxremote.ssl=false"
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
