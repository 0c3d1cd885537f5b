# One broker, with a listener for kubectl port-forward.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: events, namespace: shop}
spec:
  replicas: 1
  serviceName: events-pods
  selector: {matchLabels: {app: events}}
  template:
    metadata: {labels: {app: events}}
    spec:
      securityContext: {fsGroup: 1000}
      containers:
      - name: server
        image: apache/kafka:4.3.1
        envFrom: [{configMapRef: {name: events-config}}]
        env:
        - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        volumeMounts: [{name: records, mountPath: /var/lib/kafka/data}]
  volumeClaimTemplates: [{metadata: {name: records}, spec: {resources: {requests: {storage: 30Gi}}}}]
---
apiVersion: v1
kind: Service
metadata: {name: events-pods, namespace: shop}
spec: {clusterIP: None, selector: {app: events}, ports: [{name: p29092, port: 29092}, {name: p9093, port: 9093}]}
---
apiVersion: v1
kind: Service
metadata: {name: events, namespace: shop}
spec: {selector: {app: events}, ports: [{name: p29092, port: 29092}, {name: p9092, port: 9092}]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: events-config, namespace: shop}
data:
  KAFKA_PROCESS_ROLES: "broker,controller"
  KAFKA_CONTROLLER_LISTENER_NAMES: "CONTROLLER"
  KAFKA_LOG_DIRS: "/var/lib/kafka/data"
  KAFKA_AUTO_CREATE_TOPICS_ENABLE: "true"
  KAFKA_CONTROLLER_QUORUM_VOTERS: "0@events-0.events-pods:9093"
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: "INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT"
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: "1"
  KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: "1"
  KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: "1"
  KAFKA_LISTENERS: "INTERNAL://:29092,EXTERNAL://:9092,CONTROLLER://:9093"
  KAFKA_ADVERTISED_LISTENERS: "INTERNAL://events.shop.svc.cluster.local:29092,EXTERNAL://localhost:19092"
  KAFKA_INTER_BROKER_LISTENER_NAME: "INTERNAL"
  KAFKA_NUM_PARTITIONS: "3"
