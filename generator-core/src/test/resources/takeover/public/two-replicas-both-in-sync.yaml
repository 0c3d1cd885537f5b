# Writes need both replicas. Only the headless Service lists the inter-broker port.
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
        env:
        - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: KAFKA_ZOOKEEPER_CONNECT, value: "keeper:2181"}
        - {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT"}
        - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "2"}
        - {name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR, value: "2"}
        - {name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR, value: "2"}
        - {name: KAFKA_INTER_BROKER_LISTENER_NAME, value: "INTERNAL"}
        - {name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: "2"}
        - {name: KAFKA_MIN_INSYNC_REPLICAS, value: "2"}
        - {name: KAFKA_AUTO_CREATE_TOPICS_ENABLE, value: "false"}
        - {name: KAFKA_LOG_RETENTION_HOURS, value: "168"}
        - {name: KAFKA_LOG_SEGMENT_BYTES, value: "1073741824"}
        - {name: KAFKA_NUM_PARTITIONS, value: "3"}
        - {name: KAFKA_LISTENERS, value: "INTERNAL://0.0.0.0:9093,EXTERNAL://0.0.0.0:9092"}
        - {name: KAFKA_ADVERTISED_LISTENERS, value: "INTERNAL://$(POD).events-pods.shop.svc.cluster.local:9093,EXTERNAL://$(POD).events-pods.shop.svc.cluster.local:9092"}
        volumeMounts: [{name: records, mountPath: /var/lib/kafka/data}]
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
