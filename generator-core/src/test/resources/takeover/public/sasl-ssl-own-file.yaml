# Written after the facts of github.com/jittakal/kafka-lab, kaflocalhelm/kafka-kraft-sasl-ssl (chart with its defaults, filled in by hand)
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ledger, namespace: demo, labels: {app.kubernetes.io/name: sealed-log, app.kubernetes.io/instance: ledger, app.kubernetes.io/component: kafka-broker, app.kubernetes.io/managed-by: Helm, helm.sh/chart: sealed-log-0.1.0}}
spec:
  serviceName: ledger-pods
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app.kubernetes.io/name: sealed-log, app.kubernetes.io/instance: ledger}}
  template:
    metadata: {labels: {app.kubernetes.io/name: sealed-log, app.kubernetes.io/instance: ledger, app.kubernetes.io/component: kafka-broker}}
    spec:
      securityContext: {runAsUser: 1000, fsGroup: 1000, runAsNonRoot: true}
      containers:
      - name: server
        image: apache/kafka:4.0.0
        command:
        - sh
        - -c
        - |
          export KAFKA_NODE_ID=$(( ${ME##*-} + 1 ))
          sed "s|\${KAFKA_NODE_ID}|$KAFKA_NODE_ID|; s|\${KAFKA_ADVERTISED_LISTENERS}|$KAFKA_ADVERTISED_LISTENERS|" /opt/kafka/config/kraft/server.properties > /tmp/filled.properties
          test -f /var/lib/kafka/data/meta.properties || /opt/kafka/bin/kafka-storage.sh format -t $CLUSTER_ID -c /tmp/filled.properties
          exec /opt/kafka/bin/kafka-server-start.sh /tmp/filled.properties
        ports: [{name: quorum, containerPort: 29092}, {name: clients, containerPort: 9093}]
        env: [
          {name: ME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}, {name: CLUSTER_ID, value: bGVkZ2VyLWRlbW8tMDAwMQ},
          {name: KAFKA_ADVERTISED_LISTENERS, value: "SSL-INTERNAL://$(ME).ledger-pods.demo.svc.cluster.local:9093,SSL://localhost:19093"},
          {name: KAFKA_OPTS, value: "-Djava.security.auth.login.config=/etc/kafka/secrets/logins.conf"}, {name: KAFKA_HEAP_OPTS, value: "-Xms3G -Xmx3G"},
          {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}, {name: KAFKA_LOG_DIRS, value: /var/lib/kafka/data},
          {name: KAFKA_LISTENERS, value: "CONTROLLER://:29092,SSL-INTERNAL://:9093,SSL://:19093"}, {name: KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR, value: "2"},
          {name: KAFKA_SSL_KEYSTORE_FILENAME, value: keystore.p12}, {name: KAFKA_SSL_KEYSTORE_CREDENTIALS, value: store_file}]
        resources: {requests: {cpu: "1", memory: 2Gi}, limits: {cpu: "2", memory: 4Gi}}
        volumeMounts: [{name: records, mountPath: /var/lib/kafka/data}, {name: draft, mountPath: /opt/kafka/config/kraft, readOnly: true},
          {name: keys, mountPath: /etc/kafka/secrets, readOnly: true}, {name: common, mountPath: /mnt/shared/config}]
      volumes: [{name: draft, configMap: {name: ledger-draft}}, {name: common, persistentVolumeClaim: {claimName: ledger-common}},
        {name: keys, projected: {sources: [{secret: {name: ledger-stores}}, {secret: {name: ledger-store-words}}, {secret: {name: ledger-logins}}]}}]
  volumeClaimTemplates: [{metadata: {name: records}, spec: {accessModes: [ReadWriteOnce], storageClassName: local-path, resources: {requests: {storage: 5Gi}}}}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: ledger-draft, namespace: demo}
data:
  server.properties: |
    node.id=${KAFKA_NODE_ID}
    process.roles=broker,controller
    log.dirs=/var/lib/kafka/data
    controller.listener.names=CONTROLLER
    controller.quorum.voters=1@ledger-0.ledger-pods.demo.svc.cluster.local:29092,2@ledger-1.ledger-pods.demo.svc.cluster.local:29092,3@ledger-2.ledger-pods.demo.svc.cluster.local:29092
    listeners=CONTROLLER://0.0.0.0:29092,SSL-INTERNAL://0.0.0.0:9093,SSL://0.0.0.0:19093
    listener.security.protocol.map=SSL:SASL_SSL,SSL-INTERNAL:SASL_SSL,CONTROLLER:PLAINTEXT
    advertised.listeners=${KAFKA_ADVERTISED_LISTENERS}
    inter.broker.listener.name=SSL-INTERNAL
    sasl.mechanism.inter.broker.protocol=PLAIN
    sasl.enabled.mechanisms=PLAIN
    ssl.keystore.location=/etc/kafka/secrets/keystore.p12
    ssl.keystore.type=PKCS12
    ssl.keystore.password=PASSWORD
    ssl.truststore.location=/etc/kafka/secrets/truststore.p12
    ssl.truststore.type=PKCS12
    ssl.truststore.password=PASSWORD
    ssl.endpoint.identification.algorithm=
    ssl.client.auth=required
    compression.type=zstd
    default.replication.factor=3
    num.partitions=3
---
{apiVersion: v1, kind: Service, metadata: {name: ledger-pods, namespace: demo}, spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app.kubernetes.io/name: sealed-log, app.kubernetes.io/instance: ledger}, ports: [{name: quorum, port: 29092, targetPort: quorum}, {name: clients, port: 9093, targetPort: clients}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: ledger, namespace: demo}, spec: {selector: {app.kubernetes.io/name: sealed-log, app.kubernetes.io/instance: ledger}, ports: [{name: clients, port: 9093, targetPort: clients}]}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: ledger-common, namespace: demo}, spec: {accessModes: [ReadWriteOnce], storageClassName: local-path, resources: {requests: {storage: 1Gi}}}}
