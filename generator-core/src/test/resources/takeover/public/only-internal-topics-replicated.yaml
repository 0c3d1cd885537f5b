# Only Kafka's internal topics have replication settings.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: events, namespace: shop}
spec:
  replicas: 3
  serviceName: events
  selector: {matchLabels: {app: events}}
  template:
    metadata: {labels: {app: events}}
    spec:
      containers:
      - name: server
        image: bitnami/kafka:3.6
        env:
        - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: KAFKA_CFG_ZOOKEEPER_CONNECT, value: "keeper:2181"}
        - {name: KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP, value: "PLAINTEXT:PLAINTEXT"}
        - {name: KAFKA_CFG_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "3"}
        - {name: KAFKA_CFG_TRANSACTION_STATE_LOG_REPLICATION_FACTOR, value: "3"}
        - {name: KAFKA_CFG_TRANSACTION_STATE_LOG_MIN_ISR, value: "2"}
        - {name: KAFKA_CFG_LISTENERS, value: "PLAINTEXT://:9092"}
        volumeMounts: [{name: records, mountPath: /bitnami/kafka}]
  volumeClaimTemplates: [{metadata: {name: records}, spec: {resources: {requests: {storage: 30Gi}}}}]
---
apiVersion: v1
kind: Service
metadata: {name: events, namespace: shop}
spec: {clusterIP: None, selector: {app: events}, ports: [{name: p9092, port: 9092}]}
