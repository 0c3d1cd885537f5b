# Three dedicated controllers and three brokers that began with Kafka 3.6. Topics have two replicas, and accept writes with one.
apiVersion: v1
kind: ConfigMap
metadata: {name: mine-controller}
data:
  server.properties: |
    process.roles=controller
    listeners=CONTROLLER://:9093
    listener.security.protocol.map=SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT
    inter.broker.listener.name=SASL_PLAINTEXT
    controller.listener.names=CONTROLLER
    controller.quorum.voters=100@mine-controller-0.mine-controller-pods:9093,101@mine-controller-1.mine-controller-pods:9093,102@mine-controller-2.mine-controller-pods:9093
    sasl.enabled.mechanisms=PLAIN
    sasl.mechanism.inter.broker.protocol=PLAIN
    sasl.mechanism.controller.protocol=PLAIN
    log.dirs=/var/lib/kafka/data/logs
    default.replication.factor=2
    min.insync.replicas=1
---
apiVersion: v1
kind: Service
metadata: {name: mine-controller-pods}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: mine-controller}, ports: [{name: kafka, port: 9093}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: mine-controller}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  serviceName: mine-controller-pods
  selector: {matchLabels: {app: mine-controller}}
  template:
    metadata: {labels: {app: mine-controller}}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext: {fsGroup: 1000, runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
      containers:
      - name: kafka
        image: docker.io/apache/kafka:3.9.1
        command:
        - bash
        - -ec
        - |
          sed "s/HOSTNAME/$HOSTNAME/" /settings/server.properties >/tmp/server.properties
          echo "node.id=$((100 + ${HOSTNAME##*-}))" >>/tmp/server.properties
          /opt/kafka/bin/kafka-storage.sh format --cluster-id=2nSUDprPkV4mzfWc4CbvP0 --config /tmp/server.properties --release-version 3.6 --ignore-formatted
          exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
        env:
        - {name: LOG_DIR, value: /tmp/logs}
        - {name: KAFKA_HEAP_OPTS, value: -Xmx320m -Xms320m -XX:TieredStopAtLevel=1}
        - {name: KAFKA_OPTS, value: -Djava.security.auth.login.config=/logins/jaas.conf}
        readinessProbe: {tcpSocket: {port: 9093}, periodSeconds: 5}
        resources: {requests: {cpu: 50m, memory: 640Mi}, limits: {memory: 1Gi}}
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
        volumeMounts:
        - {name: data, mountPath: /var/lib/kafka/data}
        - {name: settings, mountPath: /settings}
        - {name: logins, mountPath: /logins}
      volumes:
      - {name: settings, configMap: {name: mine-controller}}
      - {name: logins, secret: {secretName: logins}}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: mine}
spec: {selector: {app: mine}, ports: [{name: clients, port: 9092}]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: mine-broker}
data:
  server.properties: |
    process.roles=broker
    listeners=SASL_PLAINTEXT://:9092
    advertised.listeners=SASL_PLAINTEXT://HOSTNAME.mine-pods:9092
    listener.security.protocol.map=SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT
    inter.broker.listener.name=SASL_PLAINTEXT
    controller.listener.names=CONTROLLER
    controller.quorum.voters=100@mine-controller-0.mine-controller-pods:9093,101@mine-controller-1.mine-controller-pods:9093,102@mine-controller-2.mine-controller-pods:9093
    sasl.enabled.mechanisms=PLAIN
    sasl.mechanism.inter.broker.protocol=PLAIN
    sasl.mechanism.controller.protocol=PLAIN
    log.dirs=/var/lib/kafka/data/logs
    default.replication.factor=2
    min.insync.replicas=1
---
apiVersion: v1
kind: Service
metadata: {name: mine-pods}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: mine}, ports: [{name: kafka, port: 9092}]}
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
        image: docker.io/apache/kafka:3.9.1
        command:
        - bash
        - -ec
        - |
          sed "s/HOSTNAME/$HOSTNAME/" /settings/server.properties >/tmp/server.properties
          echo "node.id=${HOSTNAME##*-}" >>/tmp/server.properties
          /opt/kafka/bin/kafka-storage.sh format --cluster-id=2nSUDprPkV4mzfWc4CbvP0 --config /tmp/server.properties --release-version 3.6 --ignore-formatted
          exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
        env:
        - {name: LOG_DIR, value: /tmp/logs}
        - {name: KAFKA_HEAP_OPTS, value: -Xmx320m -Xms320m -XX:TieredStopAtLevel=1}
        - {name: KAFKA_OPTS, value: -Djava.security.auth.login.config=/logins/jaas.conf}
        readinessProbe: {tcpSocket: {port: 9092}, periodSeconds: 5}
        resources: {requests: {cpu: 50m, memory: 640Mi}, limits: {memory: 1Gi}}
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
        volumeMounts:
        - {name: data, mountPath: /var/lib/kafka/data}
        - {name: settings, mountPath: /settings}
        - {name: logins, mountPath: /logins}
      volumes:
      - {name: settings, configMap: {name: mine-broker}}
      - {name: logins, secret: {secretName: logins}}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
