# The only broker runs as root, on a claim that no template created.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: events, namespace: shop}
spec:
  replicas: 1
  serviceName: events-pods
  selector: {matchLabels: {app: events}}
  template:
    metadata: {labels: {app: events}}
    spec:
      securityContext: {runAsUser: 0, runAsGroup: 0, fsGroup: 0}
      volumes: [{name: records, persistentVolumeClaim: {claimName: first-disk}}]
      containers:
      - name: server
        image: bitnami/kafka:3.9
        command: [bash, -c, 'export KAFKA_BROKER_ID=${POD##*-}; exec /entrypoint.sh /run.sh']
        env:
        - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: KAFKA_CFG_ZOOKEEPER_CONNECT, value: "keeper:2181"}
        - {name: KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP, value: "PLAINTEXT:PLAINTEXT,EXTERNAL:PLAINTEXT"}
        - {name: KAFKA_CFG_LISTENERS, value: "PLAINTEXT://:9092"}
        - {name: KAFKA_CFG_ADVERTISED_LISTENERS, value: "PLAINTEXT://$(POD).events-pods.shop.svc.cluster.local:9092"}
        volumeMounts: [{name: records, mountPath: /bitnami/kafka}]
---
apiVersion: v1
kind: Service
metadata: {name: events-pods, namespace: shop}
spec: {clusterIP: None, selector: {app: events}, ports: [{name: p9092, port: 9092}]}
