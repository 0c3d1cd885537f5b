# The start script is in a ConfigMap that has the name of a generated ConfigMap.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: events, namespace: shop}
spec:
  replicas: 3
  serviceName: events-pods
  selector: {matchLabels: {app: events}}
  template:
    metadata: {labels: {app: events}}
    spec:
      securityContext: {runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000}
      volumes: [{name: files, configMap: {name: events-config}}]
      containers:
      - name: server
        image: confluentinc/cp-kafka:7.5.0
        command: [bash, /etc/kafka/boot.sh]
        env:
        - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: KAFKA_HEAP_OPTS, value: "-Xmx1G"}
        volumeMounts: [{name: records, mountPath: /var/lib/kafka/data}, {name: files, mountPath: /etc/kafka}]
  volumeClaimTemplates: [{metadata: {name: records}, spec: {resources: {requests: {storage: 30Gi}}}}]
---
apiVersion: v1
kind: Service
metadata: {name: events-pods, namespace: shop}
spec: {clusterIP: None, selector: {app: events}, ports: [{name: p9092, port: 9092}, {name: p9093, port: 9093}]}
---
apiVersion: v1
kind: Service
metadata: {name: events, namespace: shop}
spec: {selector: {app: events}, ports: [{name: p9092, port: 9092}]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: events-config, namespace: shop}
data:
  server.template: |
    process.roles=broker,controller
    controller.listener.names=CONTROLLER
    log.dirs=/var/lib/kafka/data
    auto.create.topics.enable=true
    controller.quorum.voters=0@events-0.events-pods:9093,1@events-1.events-pods:9093,2@events-2.events-pods:9093
    offsets.topic.replication.factor=3
    transaction.state.log.replication.factor=3
    transaction.state.log.min.isr=2
    listeners=PLAINTEXT://:9092,CONTROLLER://:9093
    default.replication.factor=3
    min.insync.replicas=2
    num.partitions=3
    num.io.threads=8
    log.retention.hours=168
  boot.sh: |
    cat /etc/kafka/server.template >/tmp/own.properties
    echo "advertised.listeners=PLAINTEXT://${POD}.events-pods:9092" >>/tmp/own.properties
    exec kafka-server-start /tmp/own.properties
