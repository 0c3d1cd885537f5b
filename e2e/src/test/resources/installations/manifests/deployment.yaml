# A Kafka that nobody can take over: a Deployment without a volume claim. Its users are in a JAAS file of the Secret "logins".
apiVersion: v1
kind: ConfigMap
metadata: {name: mine}
data:
  server.properties: |
    process.roles=broker,controller
    node.id=1
    listeners=CLIENT://:9092,INTERNAL://:9094,CONTROLLER://:9093
    advertised.listeners=CLIENT://mine:9092,INTERNAL://localhost:9094
    listener.security.protocol.map=CLIENT:SASL_PLAINTEXT,INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
    inter.broker.listener.name=INTERNAL
    controller.listener.names=CONTROLLER
    controller.quorum.voters=1@localhost:9093
    sasl.enabled.mechanisms=PLAIN
    log.dirs=/var/lib/kafka/data/logs
    offsets.topic.replication.factor=1
---
apiVersion: v1
kind: Service
metadata: {name: mine}
spec: {selector: {app: mine}, ports: [{name: clients, port: 9092}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: mine}
spec:
  selector: {matchLabels: {app: mine}}
  template:
    metadata: {labels: {app: mine}}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext: {fsGroup: 1000, runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
      containers:
      - name: kafka
        image: docker.io/apache/kafka:4.4.0
        command:
        - bash
        - -ec
        - |
          cp /settings/server.properties /tmp/server.properties
          /opt/kafka/bin/kafka-storage.sh format --cluster-id=2nSUDprPkV4mzfWc4CbvP0 --config /tmp/server.properties --ignore-formatted
          exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
        env:
        - {name: LOG_DIR, value: /tmp/logs}
        - {name: KAFKA_HEAP_OPTS, value: -Xmx320m -Xms320m}
        - {name: KAFKA_OPTS, value: -Djava.security.auth.login.config=/logins/jaas.conf}
        readinessProbe: {tcpSocket: {port: 9092}, periodSeconds: 5}
        resources: {requests: {cpu: 50m, memory: 640Mi}, limits: {memory: 1Gi}}
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
        volumeMounts:
        - {name: data, mountPath: /var/lib/kafka/data}
        - {name: settings, mountPath: /settings}
        - {name: logins, mountPath: /logins}
      volumes:
      - {name: settings, configMap: {name: mine}}
      - {name: logins, secret: {secretName: logins}}
      - {name: data, emptyDir: {}}
