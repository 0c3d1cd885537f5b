# Three Kafka nodes with only the settings without which they cannot form a cluster. ThroughputIT replaces IMAGE.
apiVersion: v1
kind: Service
metadata: {name: bench-bootstrap}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: default-kafka}
  ports: [{name: client, port: 9092}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: bench}
spec:
  replicas: 3
  serviceName: bench-bootstrap
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: default-kafka}}
  template:
    metadata: {labels: {app: default-kafka}}
    spec:
      terminationGracePeriodSeconds: 1
      securityContext: {runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000, seccompProfile: {type: RuntimeDefault}}
      containers:
      - name: kafka
        image: IMAGE
        command:
        - /bin/sh
        - -ec
        - |
          pod=$(hostname)
          cat >/tmp/server.properties <<END
          process.roles=broker,controller
          node.id=${pod##*-}
          controller.quorum.voters=0@bench-0.bench-bootstrap:9093,1@bench-1.bench-bootstrap:9093,2@bench-2.bench-bootstrap:9093
          controller.listener.names=CONTROLLER
          listeners=PLAINTEXT://:9092,CONTROLLER://:9093
          advertised.listeners=PLAINTEXT://$pod.bench-bootstrap:9092
          log.dirs=/data/logs
          END
          /opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t MkU3OEVBNTcwNTJENDM2Qk -c /tmp/server.properties
          exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
        env: [{name: LOG_DIR, value: /tmp}]
        resources: {requests: {cpu: 100m, memory: 2Gi}, limits: {memory: 2Gi}}
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
        volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
