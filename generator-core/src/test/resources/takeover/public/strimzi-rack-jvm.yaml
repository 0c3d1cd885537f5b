# Written after the facts of github.com/awslabs/data-on-eks, streaming/kafka/kafka-manifests/kafka-cluster.yaml
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: river, namespace: demo, annotations: {strimzi.io/kraft: enabled, strimzi.io/node-pools: enabled}}
spec:
  kafka:
    version: 4.1.1
    metadataVersion: 4.1-IV0
    rack: {topologyKey: topology.kubernetes.io/zone}
    jvmOptions: {"-Xms": 4g, "-Xmx": 6g}
    listeners:
    - {name: plain, port: 9092, type: internal, tls: false}
    - {name: tls, port: 9093, type: internal, tls: true}
    config:
      default.replication.factor: 3
      min.insync.replicas: 2
      offsets.topic.replication.factor: 3
      transaction.state.log.min.isr: 2
      transaction.state.log.replication.factor: 3
    metricsConfig: {type: jmxPrometheusExporter, valueFrom: {configMapKeyRef: {name: river-metrics, key: rules.yml}}}
    template:
      pod:
        tolerations: [{key: reserved, operator: Equal, value: river, effect: NoSchedule}]
        affinity:
          nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: group, operator: In, values: [river]}]}]}}
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchExpressions: [{key: strimzi.io/pool-name, operator: In, values: [data, quorum]}]}}
        topologySpreadConstraints:
        - {topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchExpressions: [{key: strimzi.io/pool-name, operator: In, values: [data, quorum]}]}}
  entityOperator: {topicOperator: {}, userOperator: {}}
  kafkaExporter: {topicRegex: ".*", groupRegex: ".*"}
  cruiseControl: {}
status: {clusterId: cml2ZXItZGVtby0wMDAwMQ, kafkaVersion: 4.1.1, kafkaMetadataVersion: 4.1-IV0}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: data, namespace: demo, labels: {strimzi.io/cluster: river}}
spec:
  roles: [broker]
  replicas: 3
  storage: {type: jbod, volumes: [{id: 0, type: persistent-claim, size: 100Gi, class: gp3, kraftMetadata: shared, deleteClaim: false}]}
  resources: {requests: {cpu: "6", memory: 58Gi}, limits: {cpu: "8", memory: 64Gi}}
status: {nodeIds: [0, 1, 2]}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: quorum, namespace: demo, labels: {strimzi.io/cluster: river}}
spec:
  roles: [controller]
  replicas: 3
  storage: {type: jbod, volumes: [{id: 0, type: persistent-claim, size: 100Gi, class: gp3, kraftMetadata: shared, deleteClaim: false}]}
status: {nodeIds: [3, 4, 5]}
