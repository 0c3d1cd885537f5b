# Written after the facts of github.com/engapa/kafka-k8s-openshift, k8s/kafka-persistent.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: archive, namespace: demo, labels: {app: archive, component: log}}
spec:
  serviceName: archive
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: archive, component: log}}
  template:
    metadata: {labels: {app: archive, component: log}}
    spec:
      securityContext: {runAsUser: 1001, fsGroup: 1001}
      containers:
      - name: server
        image: engapa/kafka:2.13-2.5.0
        ports: [{name: clients, containerPort: 9092}]
        env:
        - {name: SERVER_zookeeper_connect, value: "keeper-0.keeper:2181,keeper-1.keeper:2181,keeper-2.keeper:2181"}
        - {name: SERVER_zookeeper_connection_timeout_ms, value: "300000"}
        - {name: SERVER_log_dirs, value: /opt/kafka/data/logs}
        - {name: SERVER_log_retention_hours, value: "2147483647"}
        - {name: SERVER_delete_topic_enable, value: "true"}
        - {name: SERVER_num_partitions, value: "1"}
        - {name: KAFKA_ZK_LOCAL, value: "false"}
        - {name: KAFKA_REPLICAS, value: "3"}
        - {name: KAFKA_HEAP_OPTS, value: "-Xms250M -Xmx250M"}
        resources: {requests: {cpu: 300m, memory: 512M}, limits: {cpu: 300m, memory: 512M}}
        readinessProbe: {exec: {command: [kafka_server_status.sh]}}
        volumeMounts: [{name: records, mountPath: /opt/kafka/data}]
  volumeClaimTemplates:
  - {metadata: {name: records}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
apiVersion: v1
kind: Service
metadata: {name: archive, namespace: demo, annotations: {service.alpha.kubernetes.io/tolerate-unready-endpoints: "true"}}
spec: {clusterIP: None, selector: {app: archive, component: log}, ports: [{name: clients, port: 9092}]}
