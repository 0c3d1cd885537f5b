# Written after the facts of github.com/rafaelmnatali/kafka-k8s, sasl/01-kafka.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: orders, namespace: demo, labels: {app: orders}}
spec:
  serviceName: orders-pods
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: orders}}
  template:
    metadata: {labels: {app: orders}}
    spec:
      serviceAccountName: orders
      securityContext: {fsGroup: 1000}
      containers:
      - name: server
        image: docker.io/confluentinc/cp-kafka:7.5.0
        command:
        - sh
        - -exc
        - |
          export KAFKA_ADVERTISED_LISTENERS="SASL://${ME}.orders-pods.demo.svc.cluster.local:9092"
          export KAFKA_NODE_ID="${HOSTNAME##*-}"
          exec /etc/confluent/docker/run
        ports: [{name: clients, containerPort: 9092}, {name: quorum, containerPort: 29093}]
        env:
        - {name: ME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: CLUSTER_ID, value: b3JkZXJzLWRlbW8tMDAwMQ}
        - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
        - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "0@orders-0.orders-pods.demo.svc.cluster.local:29093,1@orders-1.orders-pods.demo.svc.cluster.local:29093,2@orders-2.orders-pods.demo.svc.cluster.local:29093"}
        - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
        - {name: KAFKA_LISTENERS, value: "SASL://0.0.0.0:9092,CONTROLLER://0.0.0.0:29093"}
        - {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "SASL:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT"}
        - {name: KAFKA_INTER_BROKER_LISTENER_NAME, value: SASL}
        - {name: KAFKA_SASL_ENABLED_MECHANISMS, value: PLAIN}
        - {name: KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL, value: PLAIN}
        - name: KAFKA_LISTENER_NAME_SASL_PLAIN_SASL_JAAS_CONFIG
          value: org.apache.kafka.common.security.plain.PlainLoginModule required username="chief" password="PASSWORD" user_chief="PASSWORD" user_shop="PASSWORD";
        - {name: KAFKA_SSL_KEYSTORE_CREDENTIALS, value: store_file}
        - {name: KAFKA_SSL_TRUSTSTORE_CREDENTIALS, value: store_file}
        - {name: KAFKA_SSL_KEY_CREDENTIALS, value: store_file}
        - {name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: "3"}
        - {name: KAFKA_MIN_INSYNC_REPLICAS, value: "2"}
        - {name: KAFKA_NUM_PARTITIONS, value: "3"}
        - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "3"}
        resources: {requests: {cpu: 250m, memory: 512Mi}, limits: {cpu: "1", memory: 1400Mi}}
        securityContext: {runAsUser: 1000, runAsGroup: 1000, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
        livenessProbe: {tcpSocket: {port: clients}}
        volumeMounts:
        - {name: records, mountPath: /var/lib/kafka/data}
        - {name: etc, mountPath: /etc/kafka}
        - {name: output, mountPath: /var/log}
      volumes: [{name: etc, emptyDir: {}}, {name: output, emptyDir: {}}, {name: stores, configMap: {name: orders-stores}}]
  volumeClaimTemplates:
  - {metadata: {name: records}, spec: {accessModes: [ReadWriteOnce], storageClassName: standard, resources: {requests: {storage: 10Gi}}}}
---
apiVersion: v1
kind: Service
metadata: {name: orders-pods, namespace: demo}
spec: {clusterIP: None, selector: {app: orders}, ports: [{name: clients, port: 9092, targetPort: clients}]}
