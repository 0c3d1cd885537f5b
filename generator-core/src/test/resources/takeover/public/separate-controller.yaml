# Written after the facts of github.com/ahmedkhalaf1996/RealWorld-Vue-Golang-SocialApp, k8s/kafka-controller.yaml, k8s/kafka-1.yaml, k8s/kafka-2.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: feed-quorum, namespace: demo}
spec: {serviceName: feed-quorum-pods, replicas: 1, selector: {matchLabels: {app: feed-quorum}}, template: {metadata: {labels: {app: feed-quorum}}, spec: {
  containers: [{name: feed-quorum, image: "apache/kafka:3.7.0", ports: [{name: main, containerPort: 9093}], readinessProbe: {tcpSocket: {port: 9093}},
    env: [{name: CLUSTER_ID, value: ZmVlZC1kZW1vLTAwMDAwMQ}, {name: KAFKA_NODE_ID, value: "1"}, {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER},
      {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@feed-quorum-0.feed-quorum-pods.demo.svc.cluster.local:9093"},
      {name: KAFKA_PROCESS_ROLES, value: controller}, {name: KAFKA_LISTENERS, value: "CONTROLLER://0.0.0.0:9093"}],
    resources: {requests: {cpu: 500m, memory: 512Mi}, limits: {cpu: "1", memory: 1Gi}},
    volumeMounts: [{name: records, mountPath: /var/lib/kafka/data}]}],
  volumes: [{name: records, persistentVolumeClaim: {claimName: feed-quorum-records}}]}}}
---
{apiVersion: v1, kind: Service, metadata: {name: feed-quorum-pods, namespace: demo}, spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: feed-quorum}, ports: [{name: main, port: 9093, targetPort: 9093}]}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: feed-quorum-records, namespace: demo}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: feed-1, namespace: demo}
spec: {serviceName: feed-1-pods, replicas: 1, selector: {matchLabels: {app: feed-1}}, template: {metadata: {labels: {app: feed-1}}, spec: {
  containers: [{name: feed-1, image: "apache/kafka:3.7.0", ports: [{name: main, containerPort: 9092}], readinessProbe: {tcpSocket: {port: 9092}},
    env: [{name: CLUSTER_ID, value: ZmVlZC1kZW1vLTAwMDAwMQ}, {name: KAFKA_NODE_ID, value: "2"}, {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER},
      {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@feed-quorum-0.feed-quorum-pods.demo.svc.cluster.local:9093"},
      {name: KAFKA_PROCESS_ROLES, value: broker}, {name: KAFKA_LISTENERS, value: "PLAINTEXT://0.0.0.0:9092"},
      {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://feed-1-0.feed-1-pods.demo.svc.cluster.local:9092"},
      {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT"},
      {name: KAFKA_LOG_CLEANUP_POLICY, value: compact}, {name: KAFKA_LOG_MIN_COMPACTION_LAG_MS, value: "0"},
      {name: KAFKA_LOG_RETENTION_MS, value: "6048000000"}, {name: KAFKA_LOG_RETENTION_BYTES, value: "1073741824"},
      {name: KAFKA_LOG_SEGMENT_BYTES, value: "104857600"}, {name: KAFKA_AUTO_CREATE_TOPICS_ENABLE, value: "true"},
      {name: KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS, value: "4"}, {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"},
      {name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR, value: "1"}, {name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR, value: "1"}],
    resources: {requests: {cpu: 500m, memory: 512Mi}, limits: {cpu: "1", memory: 1Gi}},
    volumeMounts: [{name: records, mountPath: /var/lib/kafka/data}]}],
  volumes: [{name: records, persistentVolumeClaim: {claimName: feed-1-records}}]}}}
---
{apiVersion: v1, kind: Service, metadata: {name: feed-1-pods, namespace: demo}, spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: feed-1}, ports: [{name: main, port: 9092, targetPort: 9092}]}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: feed-1-records, namespace: demo}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: feed-2, namespace: demo}
spec: {serviceName: feed-2-pods, replicas: 1, selector: {matchLabels: {app: feed-2}}, template: {metadata: {labels: {app: feed-2}}, spec: {
  containers: [{name: feed-2, image: "apache/kafka:3.7.0", ports: [{name: main, containerPort: 9094}], readinessProbe: {tcpSocket: {port: 9094}},
    env: [{name: CLUSTER_ID, value: ZmVlZC1kZW1vLTAwMDAwMQ}, {name: KAFKA_NODE_ID, value: "3"}, {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER},
      {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@feed-quorum-0.feed-quorum-pods.demo.svc.cluster.local:9093"},
      {name: KAFKA_PROCESS_ROLES, value: broker}, {name: KAFKA_LISTENERS, value: "PLAINTEXT://0.0.0.0:9094"},
      {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://feed-2-0.feed-2-pods.demo.svc.cluster.local:9094"},
      {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT"},
      {name: KAFKA_LOG_CLEANUP_POLICY, value: compact}, {name: KAFKA_LOG_MIN_COMPACTION_LAG_MS, value: "0"},
      {name: KAFKA_LOG_RETENTION_MS, value: "6048000000"}, {name: KAFKA_LOG_RETENTION_BYTES, value: "1073741824"},
      {name: KAFKA_LOG_SEGMENT_BYTES, value: "104857600"}, {name: KAFKA_AUTO_CREATE_TOPICS_ENABLE, value: "true"},
      {name: KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS, value: "4"}, {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"},
      {name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR, value: "1"}, {name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR, value: "1"}],
    resources: {requests: {cpu: 500m, memory: 512Mi}, limits: {cpu: "1", memory: 1Gi}},
    volumeMounts: [{name: records, mountPath: /var/lib/kafka/data}]}],
  volumes: [{name: records, persistentVolumeClaim: {claimName: feed-2-records}}]}}}
---
{apiVersion: v1, kind: Service, metadata: {name: feed-2-pods, namespace: demo}, spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: feed-2}, ports: [{name: main, port: 9094, targetPort: 9094}]}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: feed-2-records, namespace: demo}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}}
