# Written after the facts of github.com/lsst-sqre/phalanx, applications/sasquatch/charts/strimzi-kafka/templates/kafka.yaml with applications/sasquatch/values-summit.yaml (filled in by hand)
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: sky, namespace: demo, annotations: {strimzi.io/kraft: enabled, strimzi.io/node-pools: enabled}}
spec:
  kafka:
    version: 3.9.1
    metadataVersion: 3.8-IV0
    listeners:
    - {name: plain, port: 9092, type: internal, tls: false, authentication: {type: scram-sha-512}}
    - {name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}
    - name: external
      port: 9094
      type: loadbalancer
      tls: true
      authentication: {type: scram-sha-512}
      configuration:
        brokerCertChainAndKey: {secretName: sky-public, certificate: tls.crt, key: tls.key}
        bootstrap: {loadBalancerIP: 203.0.113.20}
        brokers:
        - {broker: 6, loadBalancerIP: 203.0.113.26, advertisedHost: sky-6.example.org, advertisedPort: 9094}
        - {broker: 7, loadBalancerIP: 203.0.113.27, advertisedHost: sky-7.example.org, advertisedPort: 9094}
        - {broker: 8, loadBalancerIP: 203.0.113.28, advertisedHost: sky-8.example.org, advertisedPort: 9094}
    authorization: {type: simple, superUsers: [chief]}
    config:
      auto.create.topics.enable: false
      default.replication.factor: 3
      log.cleaner.min.compaction.lag.ms: 604800000
      log.message.timestamp.type: LogAppendTime
      log.retention.minutes: 10080
      message.max.bytes: 10485760
      min.insync.replicas: 2
      offsets.retention.minutes: 10080
      offsets.topic.replication.factor: 3
      replica.fetch.max.bytes: 10485760
      transaction.state.log.min.isr: 2
      transaction.state.log.replication.factor: 3
    metricsConfig: {type: jmxPrometheusExporter, valueFrom: {configMapKeyRef: {name: sky-metrics, key: rules.yml}}}
    template:
      persistentVolumeClaim: {metadata: {annotations: {argocd.argoproj.io/sync-options: Prune=false}}}
      pod: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchExpressions: [{key: app.kubernetes.io/name, operator: In, values: [kafka]}]}}]}}}
  entityOperator: {topicOperator: {}, userOperator: {}}
  kafkaExporter: {topicRegex: ".*", groupRegex: ".*"}
  cruiseControl: {}
status: {clusterId: c2t5LWRlbW8tMDAwMDAwMQ, kafkaVersion: 3.9.1, kafkaMetadataVersion: 3.8-IV0}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {name: quorum, namespace: demo, labels: {strimzi.io/cluster: sky}, annotations: {strimzi.io/next-node-ids: "[3,4,5]"}}
spec:
  roles: [controller]
  replicas: 3
  storage: {type: jbod, volumes: [{id: 0, type: persistent-claim, size: 20Gi, deleteClaim: false}]}
  resources: {requests: {cpu: "4", memory: 32Gi}, limits: {cpu: "8", memory: 64Gi}}
status: {nodeIds: [3, 4, 5]}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {name: near-disks, namespace: demo, labels: {strimzi.io/cluster: sky}, annotations: {strimzi.io/next-node-ids: "[6,7,8]"}}
spec:
  roles: [broker]
  replicas: 3
  storage: {type: jbod, volumes: [{id: 0, type: persistent-claim, size: 15Ti, class: node-disk, deleteClaim: false}]}
  resources: {requests: {cpu: 64, memory: 256Gi}, limits: {cpu: 64, memory: 256Gi}}
  template:
    pod:
      tolerations: [{key: for-brokers, operator: Equal, value: "true", effect: NoSchedule}]
      affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: for-brokers, operator: In, values: ["true"]}]}]}}}
status: {nodeIds: [6, 7, 8]}
