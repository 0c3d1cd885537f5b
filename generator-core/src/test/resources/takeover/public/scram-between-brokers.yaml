# Written after the facts of github.com/Tracardi/argocd, kafka/kafka-stateful-final.yaml and the files beside it
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: visits, namespace: demo}
spec:
  serviceName: visits-pods
  replicas: 3
  selector: {matchLabels: {app: visits}}
  template:
    metadata: {labels: {app: visits}}
    spec:
      securityContext: {fsGroup: 1001}
      initContainers:
      - name: count
        image: busybox:1.36
        command: [sh, -c, 'n=$(hostname | sed "s/.*-//"); echo $n > /handover/id; echo $((n + 9092)) > /handover/port']
        volumeMounts: [{name: handover, mountPath: /handover}]
      - name: prepare
        image: apache/kafka:4.2.0
        command:
        - sh
        - -c
        - |
          [ -f /data/meta.properties ] && exit 0
          d=visits-pods.demo.svc.cluster.local:9093
          printf '%s\n' "node.id=$(cat /handover/id)" log.dirs=/data process.roles=broker,controller controller.listener.names=CONTROLLER \
            listeners=PLAINTEXT://:9092,CONTROLLER://:9093 advertised.listeners=PLAINTEXT://localhost:9092 \
            "controller.quorum.voters=0@visits-0.$d,1@visits-1.$d,2@visits-2.$d" > /tmp/once.properties
          /opt/kafka/bin/kafka-storage.sh format -c /tmp/once.properties -t dmlzaXRzLWRlbW8tMDAwMQ --ignore-formatted
        volumeMounts: [{name: records, mountPath: /data}, {name: handover, mountPath: /handover}]
      containers:
      - name: server
        image: apache/kafka:4.2.0
        command:
        - sh
        - -c
        - |
          export OUTER=$(cat /handover/port)
          export KAFKA_NODE_ID=$(cat /handover/id)
          export KAFKA_ADVERTISED_LISTENERS="INTERNAL://$(ME).visits-pods.demo.svc.cluster.local:9092,EXTERNAL://203.0.113.7:${OUTER}"
          exec /etc/kafka/docker/run
        ports: [{containerPort: 9092}, {containerPort: 9093}, {containerPort: 9095}]
        env: [
          {name: ME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}, {name: CLUSTER_ID, value: dmlzaXRzLWRlbW8tMDAwMQ},
          {name: KAFKA_LOG_DIRS, value: /data}, {name: KAFKA_PROCESS_ROLES, value: "broker,controller"},
          {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "0@visits-0.visits-pods.demo.svc.cluster.local:9093,1@visits-1.visits-pods.demo.svc.cluster.local:9093,2@visits-2.visits-pods.demo.svc.cluster.local:9093"},
          {name: KAFKA_LISTENERS, value: "INTERNAL://:9092,CONTROLLER://:9093,EXTERNAL://:9095"},
          {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "CONTROLLER:PLAINTEXT,INTERNAL:SASL_PLAINTEXT,EXTERNAL:SASL_PLAINTEXT"},
          {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}, {name: KAFKA_INTER_BROKER_LISTENER_NAME, value: INTERNAL},
          {name: KAFKA_SASL_ENABLED_MECHANISMS, value: SCRAM-SHA-512}, {name: KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL, value: SCRAM-SHA-512},
          {name: KAFKA_OPTS, value: "-Djava.security.auth.login.config=/opt/kafka/config/login/server.conf"},
          {name: KAFKA_MIN_INSYNC_REPLICAS, value: "2"}, {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "3"},
          {name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR, value: "2"}, {name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR, value: "3"}]
        resources: {requests: {cpu: 500m, memory: 1Gi}, limits: {cpu: "2", memory: 4Gi}}
        volumeMounts: [{name: records, mountPath: /data}, {name: handover, mountPath: /handover}, {name: login, mountPath: /opt/kafka/config/login}]
      volumes: [{name: handover, emptyDir: {}}, {name: login, configMap: {name: visits-login}}]
  volumeClaimTemplates: [{metadata: {name: records}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: visits-login, namespace: demo}
data: {server.conf: 'KafkaServer { org.apache.kafka.common.security.scram.ScramLoginModule required username="chief" password="PASSWORD"; };'}
---
{apiVersion: v1, kind: Service, metadata: {name: visits-pods, namespace: demo}, spec: {clusterIP: None, selector: {app: visits}, ports: [{name: inner, port: 9092}, {name: quorum, port: 9093}, {name: first-start, port: 9094}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: visits-0-outer, namespace: demo}, spec: {type: ClusterIP, selector: {app: visits, statefulset.kubernetes.io/pod-name: visits-0}, ports: [{name: outer, port: 9092, targetPort: 9095}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: visits-1-outer, namespace: demo}, spec: {type: ClusterIP, selector: {app: visits, statefulset.kubernetes.io/pod-name: visits-1}, ports: [{name: outer, port: 9092, targetPort: 9095}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: visits-2-outer, namespace: demo}, spec: {type: ClusterIP, selector: {app: visits, statefulset.kubernetes.io/pod-name: visits-2}, ports: [{name: outer, port: 9092, targetPort: 9095}]}}
