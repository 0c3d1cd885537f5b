# All variables are in a ConfigMap that has the name of a generated ConfigMap.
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
      containers:
      - name: server
        image: confluentinc/cp-kafka:7.5.0
        envFrom: [{configMapRef: {name: events-config}}]
        command: [sh, -c, ". /shared/ids.sh; exec /etc/confluent/docker/run"]
        env:
        - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        volumeMounts: [{name: records, mountPath: /var/lib/kafka/data}]
  volumeClaimTemplates: [{metadata: {name: records}, spec: {resources: {requests: {storage: 30Gi}}}}]
---
apiVersion: v1
kind: Service
metadata: {name: events-pods, namespace: shop}
spec: {clusterIP: None, selector: {app: events}, ports: [{name: p29092, port: 29092}, {name: p19093, port: 19093}]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: events-config, namespace: shop}
data:
  KAFKA_PROCESS_ROLES: "broker,controller"
  KAFKA_CONTROLLER_LISTENER_NAMES: "CONTROLLER"
  KAFKA_LOG_DIRS: "/var/lib/kafka/data"
  KAFKA_AUTO_CREATE_TOPICS_ENABLE: "true"
  KAFKA_CONTROLLER_QUORUM_VOTERS: "0@events-0.events-pods:19093,1@events-1.events-pods:19093,2@events-2.events-pods:19093"
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: "INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT"
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: "2"
  KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: "2"
  KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: "2"
  KAFKA_LISTENERS: "INTERNAL://0.0.0.0:29092,CONTROLLER://0.0.0.0:19093"
  KAFKA_INTER_BROKER_LISTENER_NAME: "INTERNAL"
  KAFKA_DEFAULT_REPLICATION_FACTOR: "2"
  KAFKA_COMPRESSION_TYPE: "lz4"
  KAFKA_LOG_RETENTION_HOURS: "24"
  KAFKA_NUM_PARTITIONS: "4"
