# An early chart of Bitnami, rendered and committed. It states many of Kafka's defaults.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: events, namespace: shop}
spec:
  replicas: 4
  serviceName: events-pods
  selector: {matchLabels: {app: events}}
  template:
    metadata: {labels: {app: events}}
    spec:
      securityContext: {runAsUser: 1001, fsGroup: 1001}
      containers:
      - name: server
        image: docker.io/bitnami/kafka:2.5.0-debian-10-r107
        command: [/scripts/setup.sh]
        env:
        - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: KAFKA_CFG_ZOOKEEPER_CONNECT, value: "keeper"}
        - {name: KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP, value: "INTERNAL:PLAINTEXT,CLIENT:PLAINTEXT"}
        - {name: KAFKA_CFG_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"}
        - {name: KAFKA_CFG_TRANSACTION_STATE_LOG_REPLICATION_FACTOR, value: "1"}
        - {name: KAFKA_CFG_TRANSACTION_STATE_LOG_MIN_ISR, value: "1"}
        - {name: KAFKA_CFG_INTER_BROKER_LISTENER_NAME, value: "INTERNAL"}
        - {name: KAFKA_CFG_LISTENERS, value: "INTERNAL://:9093,CLIENT://:9092"}
        - {name: KAFKA_CFG_ADVERTISED_LISTENERS, value: "INTERNAL://$(POD).events-pods.shop.svc.cluster.local:9093,CLIENT://$(POD).events-pods.shop.svc.cluster.local:9092"}
        - {name: KAFKA_CFG_DELETE_TOPIC_ENABLE, value: "false"}
        - {name: KAFKA_CFG_LOG_FLUSH_INTERVAL_MS, value: "1000"}
        - {name: KAFKA_CFG_LOG_RETENTION_BYTES, value: "1073741824"}
        - {name: KAFKA_CFG_LOG_RETENTION_CHECK_INTERVALS_MS, value: "300000"}
        - {name: KAFKA_CFG_LOG_RETENTION_HOURS, value: "168"}
        - {name: KAFKA_CFG_MESSAGE_MAX_BYTES, value: "1000012"}
        - {name: KAFKA_CFG_DEFAULT_REPLICATION_FACTOR, value: "1"}
        - {name: KAFKA_CFG_NUM_PARTITIONS, value: "1"}
        - {name: KAFKA_CFG_NUM_RECOVERY_THREADS_PER_DATA_DIR, value: "1"}
        - {name: KAFKA_CFG_ZOOKEEPER_CONNECTION_TIMEOUT_MS, value: "6000"}
        volumeMounts: [{name: records, mountPath: /bitnami/kafka}]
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
