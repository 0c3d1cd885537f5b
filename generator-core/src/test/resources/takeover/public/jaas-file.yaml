# Written after the facts of github.com/AM-Portfolio/am-market-data, k8s/kafka/kafka.yaml (commit 1edc62f5) and the files beside it
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ticks, namespace: demo, labels: {app: ticks, team: quotes}}
spec:
  serviceName: ticks
  replicas: 1
  selector: {matchLabels: {app: ticks}}
  template:
    metadata: {labels: {app: ticks, team: quotes}}
    spec:
      tolerations: [{key: node.cloudprovider.kubernetes.io/uninitialized, operator: Exists, effect: NoSchedule}]
      containers:
      - name: server
        image: wurstmeister/kafka:2.13-2.8.1
        ports: [{name: clients, containerPort: 9092}]
        env:
        - {name: KAFKA_OPTS, value: "-Djava.security.auth.login.config=/etc/kafka/secrets/logins.conf"}
        - {name: KAFKA_SASL_ENABLED_MECHANISMS, value: PLAIN}
        - {name: KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL, value: PLAIN}
        - {name: KAFKA_PORT, value: "9092"}
        - {name: KAFKA_LISTENERS, value: "SASL_PLAINTEXT://:9092"}
        - {name: KAFKA_ADVERTISED_LISTENERS, value: "SASL_PLAINTEXT://ticks:9092"}
        - {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "SASL_PLAINTEXT:SASL_PLAINTEXT"}
        - {name: KAFKA_INTER_BROKER_LISTENER_NAME, value: SASL_PLAINTEXT}
        - {name: KAFKA_BROKER_ID, value: "1"}
        - {name: KAFKA_ZOOKEEPER_CONNECT, value: "keeper:2181"}
        - {name: KAFKA_AUTO_CREATE_TOPICS_ENABLE, value: "true"}
        - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"}
        - {name: KAFKA_LOG_CLEANER_ENABLE, value: "false"}
        - {name: KAFKA_CONFIGMAP_SERVER_PROPERTIES, value: "true"}
        - {name: KAFKA_HEAP_OPTS, value: "-Xms96m -Xmx96m"}
        resources: {requests: {cpu: 100m, memory: 384Mi}, limits: {cpu: 100m, memory: 384Mi}}
        readinessProbe: {tcpSocket: {port: 9092}}
        volumeMounts:
        - {name: records, mountPath: /kafka}
        - {name: logins, mountPath: /etc/kafka/secrets}
        - {name: draft, mountPath: /opt/kafka/config/server.properties.template, subPath: server.properties}
      volumes:
      - {name: records, emptyDir: {}}
      - {name: logins, configMap: {name: ticks-logins}}
      - {name: draft, configMap: {name: ticks-draft}}
  volumeClaimTemplates:
  - {metadata: {name: records}, spec: {accessModes: [ReadWriteOnce], storageClassName: default, resources: {requests: {storage: 1Gi}}}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: ticks-logins, namespace: demo}
data:
  logins.conf: |
    KafkaServer {
      org.apache.kafka.common.security.plain.PlainLoginModule required
        username="trader" password="PASSWORD" user_trader="PASSWORD";
    };
---
apiVersion: v1
kind: ConfigMap
metadata: {name: ticks-draft, namespace: demo}
data:
  server.properties: |
    zookeeper.connect=${KAFKA_ZOOKEEPER_CONNECT}
    broker.id=${KAFKA_BROKER_ID}
    listeners=SASL_PLAINTEXT://:9092
    security.inter.broker.protocol=SASL_PLAINTEXT
    inter.broker.listener.name=SASL_PLAINTEXT
---
{apiVersion: v1, kind: Service, metadata: {name: ticks, namespace: demo}, spec: {selector: {app: ticks}, ports: [{name: clients, port: 9092, targetPort: 9092}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: ticks-pods, namespace: demo}, spec: {clusterIP: None, selector: {app: ticks}, ports: [{name: peers, port: 9093, targetPort: 9093}]}}
