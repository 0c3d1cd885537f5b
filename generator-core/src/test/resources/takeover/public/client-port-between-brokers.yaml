# No inter-broker listener is named, so brokers use the port that is meant for clients.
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
        image: confluentinc/cp-kafka:7.5.0
        ports: [{name: client, containerPort: 9092}, {name: internal, containerPort: 9093}]
        env:
        - {name: POD, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        - {name: KAFKA_ZOOKEEPER_CONNECT, value: "keeper:2181"}
        - {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "PLAINTEXT:PLAINTEXT,PLAINTEXT_INTERNAL:PLAINTEXT"}
        - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://$(POD):9092,PLAINTEXT_INTERNAL://events:9093"}
        - {name: KAFKA_LOG_RETENTION_MS, value: "-1"}
        - {name: KAFKA_LOG_RETENTION_BYTES, value: "-1"}
        volumeMounts: [{name: records, mountPath: /var/lib/kafka/data}]
  volumeClaimTemplates: [{metadata: {name: records}, spec: {resources: {requests: {storage: 30Gi}}}}]
---
apiVersion: v1
kind: Service
metadata: {name: events, namespace: shop}
spec: {clusterIP: None, selector: {app: events}, ports: [{name: p9092, port: 9092}, {name: p9093, port: 9093}]}
