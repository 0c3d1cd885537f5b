# A StatefulSet whose manifests mislead. Nothing reads its retention variables, its start script looks up the rack in the ConfigMap "zones",
# and the quorum uses the pods' names in a Service with a cluster IP. The users are in a JAAS file of the Secret "logins".
# The NetworkPolicy has the name of the generated policy.
apiVersion: v1
kind: ConfigMap
metadata: {name: mine}
data:
  server.properties: |
    process.roles=@ROLES@
    listeners=@LISTENERS@
    advertised.listeners=EXTERNAL://@POD@.mine:9092
    listener.security.protocol.map=EXTERNAL:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT
    inter.broker.listener.name=EXTERNAL
    controller.listener.names=CONTROLLER
    controller.quorum.voters=0@mine-0.mine:9093,1@mine-1.mine:9093,2@mine-2.mine:9093
    sasl.enabled.mechanisms=PLAIN
    sasl.mechanism.inter.broker.protocol=PLAIN
    log.dirs=/var/lib/kafka/data/logs
    min.insync.replicas=2
    num.partitions=1
    offsets.topic.num.partitions=5
---
apiVersion: v1
kind: Service
metadata: {name: mine}
spec: {publishNotReadyAddresses: true, selector: {app: mine}, ports: [{name: clients, port: 9092}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: mine}
spec:
  podSelector: {matchLabels: {app: mine}}
  ingress:
  - from: [{podSelector: {matchLabels: {app: mine}}}]
  - ports: [{port: 9092}]
    from:
    - namespaceSelector: {matchLabels: {pod-security.kubernetes.io/enforce: restricted}}
      podSelector: {matchExpressions: [{key: app.kubernetes.io/instance, operator: In, values: [application, reports]}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: mine}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  serviceName: mine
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
          sed -e "s/@POD@/$HOSTNAME/" -e 's/@ROLES@/broker,controller/' -e 's|@LISTENERS@|EXTERNAL://:9092,CONTROLLER://:9093|' \
            /settings/server.properties >/tmp/server.properties
          printf '%s=%s\n' node.id "${HOSTNAME##*-}" broker.rack "$(cat "/zones/$NODE")" >>/tmp/server.properties
          /opt/kafka/bin/kafka-storage.sh format --cluster-id=2nSUDprPkV4mzfWc4CbvP0 --config /tmp/server.properties --ignore-formatted
          exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties --override num.partitions=$((2 + 2))
        env:
        - {name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
        - {name: LOG_DIR, value: /tmp/logs}
        - {name: KAFKA_HEAP_OPTS, value: -Xmx320m -Xms320m}
        - {name: KAFKA_OPTS, value: -Djava.security.auth.login.config=/logins/jaas.conf}
        - {name: KAFKA_LOG_RETENTION_MINUTES, value: "5"}
        - {name: KAFKA_CFG_LOG_RETENTION_BYTES, value: "1024"}
        readinessProbe: {tcpSocket: {port: 9092}, periodSeconds: 5}
        resources: {requests: {cpu: 50m, memory: 640Mi}, limits: {memory: 1Gi}}
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
        volumeMounts:
        - {name: data, mountPath: /var/lib/kafka/data}
        - {name: settings, mountPath: /settings}
        - {name: zones, mountPath: /zones}
        - {name: logins, mountPath: /logins}
      volumes:
      - {name: settings, configMap: {name: mine}}
      - {name: zones, configMap: {name: zones}}
      - {name: logins, secret: {secretName: logins}}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
