# Written after the facts of github.com/avi1512/Kafka-Cluster-K8s, kafka-broker-statefulset-1.yaml and kafka-broker-statefulset-2.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: depot1, namespace: demo, labels: {app: depot}}
spec:
  serviceName: depot-entry1
  replicas: 1
  selector: {matchLabels: {app: depot}}
  template:
    metadata: {labels: {app: depot}}
    spec:
      nodeSelector: {machine: store1}
      containers:
      - name: server
        image: docker.io/bitnami/kafka:3.3.1-debian-11-r13
        ports: [{containerPort: 9092}]
        env:
        - {name: KAFKA_BROKER_ID, value: "1"}
        - {name: KAFKA_ZOOKEEPER_CONNECT, value: "keeper1,keeper2"}
        - {name: KAFKA_LOG_DIRS, value: /kafka/kafka-logs}
        - {name: KAFKA_ADVERTISED_HOST_NAME, value: depot-entry1}
        - {name: KAFKA_ADVERTISED_PORT, value: "9092"}
        - {name: KAFKA_CLEANUP_POLICY, value: compact}
        - {name: KAFKA_JMX_PORT, value: "5555"}
        - {name: ALLOW_PLAINTEXT_LISTENER, value: "yes"}
        volumeMounts: [{name: records, mountPath: /kafka/kafka-logs}]
  volumeClaimTemplates:
  - {metadata: {name: records}, spec: {accessModes: [ReadWriteMany], storageClassName: nfs-client, resources: {requests: {storage: 1Gi}}}}
---
apiVersion: v1
kind: Service
metadata: {name: depot-entry1, namespace: demo, labels: {app: depot}}
spec: {type: ClusterIP, selector: {app: depot}, ports: [{port: 9092, targetPort: 9092}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: depot2, namespace: demo, labels: {app: depot}}
spec:
  serviceName: depot-entry2
  replicas: 1
  selector: {matchLabels: {app: depot}}
  template:
    metadata: {labels: {app: depot}}
    spec:
      nodeSelector: {machine: store2}
      containers:
      - name: server
        image: docker.io/bitnami/kafka:3.3.1-debian-11-r13
        ports: [{containerPort: 9092}]
        env:
        - {name: KAFKA_BROKER_ID, value: "2"}
        - {name: KAFKA_ZOOKEEPER_CONNECT, value: "keeper1,keeper2"}
        - {name: KAFKA_LOG_DIRS, value: /kafka/kafka-logs}
        - {name: KAFKA_ADVERTISED_HOST_NAME, value: depot-entry2}
        - {name: KAFKA_ADVERTISED_PORT, value: "9092"}
        - {name: KAFKA_CLEANUP_POLICY, value: compact}
        - {name: KAFKA_JMX_PORT, value: "5555"}
        - {name: ALLOW_PLAINTEXT_LISTENER, value: "yes"}
        volumeMounts: [{name: records, mountPath: /kafka/kafka-logs}]
  volumeClaimTemplates:
  - {metadata: {name: records}, spec: {accessModes: [ReadWriteMany], storageClassName: nfs-client, resources: {requests: {storage: 1Gi}}}}
---
apiVersion: v1
kind: Service
metadata: {name: depot-entry2, namespace: demo, labels: {app: depot}}
spec: {type: ClusterIP, selector: {app: depot}, ports: [{port: 9092, targetPort: 9092}]}
