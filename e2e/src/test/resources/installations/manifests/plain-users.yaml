# A StatefulSet as people write it themselves: one listener for brokers and clients, and all users in a JAAS file of the Secret "logins".
apiVersion: v1
kind: ConfigMap
metadata: {name: mine}
data:
  server.properties: |
    process.roles=broker,controller
    listeners=SASL_PLAINTEXT://:9092,CONTROLLER://:9093
    advertised.listeners=SASL_PLAINTEXT://HOSTNAME.mine-pods:9092
    listener.security.protocol.map=SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT
    inter.broker.listener.name=SASL_PLAINTEXT
    controller.listener.names=CONTROLLER
    controller.quorum.voters=0@mine-0.mine-pods:9093,1@mine-1.mine-pods:9093,2@mine-2.mine-pods:9093
    sasl.enabled.mechanisms=PLAIN
    sasl.mechanism.inter.broker.protocol=PLAIN
    sasl.mechanism.controller.protocol=PLAIN
    log.dirs=/var/lib/kafka/data/logs
    min.insync.replicas=2
---
apiVersion: v1
kind: Service
metadata: {name: mine-pods}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: mine}, ports: [{name: clients, port: 9092}]}
---
apiVersion: v1
kind: Service
metadata: {name: mine}
spec: {selector: {app: mine}, ports: [{name: clients, port: 9092}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: mine}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  serviceName: mine-pods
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
          sed "s/HOSTNAME/$HOSTNAME/" /settings/server.properties >/tmp/server.properties
          echo "node.id=${HOSTNAME##*-}" >>/tmp/server.properties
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
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
