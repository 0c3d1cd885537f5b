# Written after the facts of github.com/dotcomrow/k8s-kafka, manifests/kafka.yaml and manifests/kafka-connect.yaml (commit e396c26b)
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: changes, namespace: demo}
spec:
  serviceName: changes-pods
  replicas: 1
  updateStrategy: {type: OnDelete}
  selector: {matchLabels: {app: changes}}
  template:
    metadata: {labels: {app: changes}, annotations: {linkerd.io/inject: disabled, vault.hashicorp.com/agent-inject: "true", vault.hashicorp.com/role: loader}}
    spec:
      securityContext: {runAsUser: 0, fsGroup: 1000}
      initContainers:
      - name: prepare
        image: apache/kafka:3.9.0
        command: [bash, -lc, 'sed "/^log.dirs=/s|=.*|=/tmp/kraft-combined-logs/store|" /opt/kafka/config/kraft/server.properties > /tmp/once && /opt/kafka/bin/kafka-storage.sh format --ignore-formatted -c /tmp/once -t "$CLUSTER_ID"']
        env: [{name: CLUSTER_ID, valueFrom: {secretKeyRef: {name: changes-id, key: id}}}]
        volumeMounts: [{name: records, mountPath: /tmp/kraft-combined-logs}]
      containers:
      - name: server
        image: apache/kafka:3.9.0
        command: [/bin/bash, -lc]
        args:
        - |
          printf 'KafkaServer { org.apache.kafka.common.security.scram.ScramLoginModule required username="%s" password="%s"; };\n' "$KAFKA_CHIEF_NAME" "$KAFKA_CHIEF_PASSWORD" > /tmp/login.conf
          exec /etc/kafka/docker/run
        ports: [{containerPort: 9092}, {containerPort: 9093}, {containerPort: 9094}]
        env: [
          {name: KAFKA_CHIEF_NAME, valueFrom: {secretKeyRef: {name: changes-logins, key: chief-name}}},
          {name: KAFKA_CHIEF_PASSWORD, valueFrom: {secretKeyRef: {name: changes-logins, key: chief-word}}},
          {name: CLUSTER_ID, valueFrom: {secretKeyRef: {name: changes-id, key: id}}}, {name: KAFKA_NODE_ID, value: "1"},
          {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}, {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@changes-0.changes-pods.demo.svc.site.lan:9093"},
          {name: KAFKA_LISTENERS, value: "SASL_PLAINTEXT://:9092,CONTROLLER://:9093,INTERNAL://:9094"},
          {name: KAFKA_ADVERTISED_LISTENERS, value: "SASL_PLAINTEXT://changes.demo.svc.site.lan:9092,INTERNAL://changes-0.changes-pods.demo.svc.site.lan:9094"},
          {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "CONTROLLER:PLAINTEXT,INTERNAL:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT"},
          {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}, {name: KAFKA_INTER_BROKER_LISTENER_NAME, value: INTERNAL},
          {name: KAFKA_SASL_ENABLED_MECHANISMS, value: SCRAM-SHA-256}, {name: KAFKA_OPTS, value: "-Djava.security.auth.login.config=/tmp/login.conf"},
          {name: KAFKA_LISTENER_NAME_SASL_PLAINTEXT_SCRAM_SHA_256_SASL_JAAS_CONFIG, value: 'org.apache.kafka.common.security.scram.ScramLoginModule required username="$(KAFKA_CHIEF_NAME)" password="$(KAFKA_CHIEF_PASSWORD)";'},
          {name: KAFKA_AUTHORIZER_CLASS_NAME, value: org.apache.kafka.metadata.authorizer.StandardAuthorizer},
          {name: KAFKA_SUPER_USERS, value: "User:chief;User:ANONYMOUS"}, {name: KAFKA_ALLOW_EVERYONE_IF_NO_ACL_FOUND, value: "true"},
          {name: KAFKA_LOG_DIRS, value: /tmp/kraft-combined-logs/store}, {name: KAFKA_LOG_RETENTION_HOURS, value: "48"},
          {name: KAFKA_AUTO_CREATE_TOPICS_ENABLE, value: "true"}, {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"},
          {name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR, value: "1"}, {name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR, value: "1"}]
        resources: {requests: {cpu: 500m, memory: 2Gi}, limits: {cpu: "2", memory: 4Gi}}
        volumeMounts: [{name: records, mountPath: /tmp/kraft-combined-logs}]
  volumeClaimTemplates: [{metadata: {name: records}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: changes-connect, namespace: demo}
spec: {replicas: 1, selector: {matchLabels: {app: changes-connect}}, template: {metadata: {labels: {app: changes-connect}}, spec: {
  initContainers: [{name: topics, image: "apache/kafka:3.9.0",
    env: [{name: KAFKA_CHIEF_NAME, valueFrom: {secretKeyRef: {name: changes-logins, key: chief-name}}}, {name: KAFKA_CHIEF_PASSWORD, valueFrom: {secretKeyRef: {name: changes-logins, key: chief-word}}}],
    command: [bash, -lc, 'printf "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=SCRAM-SHA-256\nsasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";\n" "$KAFKA_CHIEF_NAME" "$KAFKA_CHIEF_PASSWORD" > /tmp/c; for t in settings positions states; do /opt/kafka/bin/kafka-topics.sh --bootstrap-server changes.demo.svc.cluster.local:9092 --command-config /tmp/c --create --if-not-exists --topic _pump-$t --config cleanup.policy=compact; done']}],
  containers: [{name: worker, image: "confluentinc/cp-kafka-connect:7.7.1", ports: [{containerPort: 8083}], env: [
    {name: KAFKA_PUMP_NAME, valueFrom: {secretKeyRef: {name: changes-logins, key: pump-name}}}, {name: KAFKA_PUMP_PASSWORD, valueFrom: {secretKeyRef: {name: changes-logins, key: pump-word}}},
    {name: CONNECT_BOOTSTRAP_SERVERS, value: "changes.demo.svc.site.lan:9092"}, {name: CONNECT_GROUP_ID, value: pump}, {name: CONNECT_REST_ADVERTISED_HOST_NAME, value: changes-connect.demo.svc.site.lan},
    {name: CONNECT_SECURITY_PROTOCOL, value: SASL_PLAINTEXT}, {name: CONNECT_SASL_MECHANISM, value: SCRAM-SHA-256}, {name: KAFKA_OPTS, value: "--add-opens=java.base/java.lang=ALL-UNNAMED"},
    {name: CONNECT_SASL_JAAS_CONFIG, value: 'org.apache.kafka.common.security.scram.ScramLoginModule required username="$(KAFKA_PUMP_NAME)" password="$(KAFKA_PUMP_PASSWORD)";'},
    {name: CONNECT_KEY_CONVERTER, value: org.apache.kafka.connect.json.JsonConverter}, {name: CONNECT_VALUE_CONVERTER, value: org.apache.kafka.connect.json.JsonConverter},
    {name: CONNECT_CONFIG_STORAGE_TOPIC, value: _pump-settings}, {name: CONNECT_OFFSET_STORAGE_TOPIC, value: _pump-positions}, {name: CONNECT_STATUS_STORAGE_TOPIC, value: _pump-states}]}]}}}
---
{apiVersion: v1, kind: Service, metadata: {name: changes, namespace: demo}, spec: {selector: {app: changes}, ports: [{name: clients, port: 9092, targetPort: 9092}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: changes-pods, namespace: demo}, spec: {clusterIP: None, selector: {app: changes}, ports: [{name: quorum, port: 9093, targetPort: 9093}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: changes-connect, namespace: demo}, spec: {selector: {app: changes-connect}, ports: [{name: http, port: 8083, targetPort: 8083}]}}
