# Written after the facts of github.com/mmohamed/kafka-kubernetes, kafka/statefulset.ssl.yaml and kafka/service.ssl.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: meters, namespace: demo}
spec:
  serviceName: meters-pods
  replicas: 2
  selector: {matchLabels: {app: meters}}
  template:
    metadata: {labels: {app: meters}}
    spec:
      affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/arch, operator: In, values: [arm64, amd64]}]}]}}}
      containers:
      - name: server
        image: medinvention/kafka:2.13-2.7.0
        ports: [{containerPort: 9093}]
        env:
        - {name: BROKER_ID_COMMAND, value: "echo ${HOSTNAME##*-}"}
        - {name: HOSTNAME_COMMAND, value: "echo $HOSTNAME.meters-pods.demo.svc.cluster.local"}
        - {name: KAFKA_ZOOKEEPER_CONNECT, value: "keeper.demo.svc.cluster.local:2181"}
        - {name: KAFKA_LOG_DIRS, value: /var/lib/kafka/data/topics}
        - {name: KAFKA_LOG_RETENTION_HOURS, value: "-1"}
        - {name: KAFKA_LISTENERS, value: "SSL://_{HOSTNAME_COMMAND}:9093"}
        - {name: KAFKA_ADVERTISED_LISTENERS, value: "SSL://_{HOSTNAME_COMMAND}:9093"}
        - {name: KAFKA_INTER_BROKER_LISTENER_NAME, value: SSL}
        - {name: KAFKA_SSL_ENABLED_PROTOCOLS, value: "TLSv1.2,TLSv1.1,TLSv1"}
        - {name: KAFKA_SSL_ENDPOINT_IDENTIFICATION_ALGORITHM, value: ""}
        - {name: KAFKA_SSL_KEYSTORE_LOCATION, value: /var/lib/kafka/ssl/own.jks}
        - {name: KAFKA_SSL_KEYSTORE_PASSWORD, valueFrom: {secretKeyRef: {name: meters-stores, key: own-word}}}
        - {name: KAFKA_SSL_KEY_PASSWORD, value: PASSWORD}
        - {name: KAFKA_SSL_TRUSTSTORE_LOCATION, value: /var/lib/kafka/ssl/trusted.jks}
        - {name: KAFKA_SSL_TRUSTSTORE_PASSWORD, valueFrom: {secretKeyRef: {name: meters-stores, key: trusted-word}}}
        - {name: KAFAK_AUTO_CREATE_TOPICS_ENABLE, value: "false"}
        - {name: KAFAK_ZOOKEEPER_CONNECTION_TIMEOUT_MS, value: "6000"}
        livenessProbe: {exec: {command: [sh, -c, "netstat -ltn | grep -q :9093"]}}
        volumeMounts:
        - {name: records, mountPath: /var/lib/kafka/data}
        - {name: stores, mountPath: /var/lib/kafka/ssl, readOnly: true}
      volumes:
      - {name: stores, secret: {secretName: meters-stores, items: [{key: own.jks, path: own.jks}, {key: trusted.jks, path: trusted.jks}]}}
  volumeClaimTemplates:
  - {metadata: {name: records}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 500Mi}}}}
---
apiVersion: v1
kind: Service
metadata: {name: meters-pods, namespace: demo}
spec: {clusterIP: None, selector: {app: meters}, ports: [{port: 9093}]}
---
apiVersion: v1
kind: Service
metadata: {name: meters-entry, namespace: demo}
spec: {selector: {app: meters}, ports: [{port: 9093}]}
