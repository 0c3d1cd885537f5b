# One NodePort leads to all brokers, and monitoring uses a port for JMX.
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
        ports: [{containerPort: 9092}, {name: jmx, containerPort: 9101}]
        env:
        - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: KAFKA_ZOOKEEPER_CONNECT, value: "keeper:2181"}
        - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092"}
        - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://$(POD).events-pods.shop.svc.cluster.local:9092"}
        - {name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: "3"}
        - {name: KAFKA_MIN_INSYNC_REPLICAS, value: "2"}
        - {name: KAFKA_LOG_RETENTION_HOURS, value: "168"}
        - {name: KAFKA_HEAP_OPTS, value: "-Xmx2G"}
        - {name: KAFKA_JMX_PORT, value: "9101"}
        volumeMounts: [{name: records, mountPath: /var/lib/kafka/data}]
  volumeClaimTemplates: [{metadata: {name: records}, spec: {resources: {requests: {storage: 30Gi}}}}]
---
apiVersion: v1
kind: Service
metadata: {name: events-pods, namespace: shop}
spec: {clusterIP: None, selector: {app: events}, ports: [{name: p9092, port: 9092}]}
---
apiVersion: v1
kind: Service
metadata: {name: entry, namespace: shop}
spec: {type: NodePort, selector: {app: events}, ports: [{name: p9092, port: 9092}]}
