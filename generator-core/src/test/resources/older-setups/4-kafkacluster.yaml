# A Kafkacluster custom resource.
# The example of an operator from 2017 that ignored most of the fields. Here, every field that describes brokers has an effect.
sample: kafkacluster
cluster: test-cluster-1
facts:
  - says: "metadata.name: test-cluster-1"
    model: Brokers.name("test-cluster-1")
    file: statefulset-test-cluster-1
    path: /metadata/name
    value: test-cluster-1
  - says: "brokerCount: 3"
    model: Brokers.of(3)
    file: statefulset-test-cluster-1
    path: /spec/replicas
    value: "3"
  - says: "topics, test1 and test2"
    model: topics(Topic.named("test1").partitions(1).replicationFactor(1), …)
    file: configmap-test-cluster-1-topics
    path: /data/test1
    value: |
      partitions=1
      replication.factor=1
  - says: "kafkaOptions.logRetentionHours: 24"
    model: logRetention(Duration.ofHours(24))
    file: configmap-test-cluster-1-config
    line: log.retention.ms=86400000
  - says: "kafkaOptions.autoCreateTopics: false"
    model: autoCreateTopics(false)
    file: configmap-test-cluster-1-config
    line: auto.create.topics.enable=false
  - says: "kafkaOptions.compressionType: gzip"
    model: compression(Compression.GZIP)
    file: configmap-test-cluster-1-config
    line: compression.type=gzip
  - says: "zookeeperConnect: zk-headless.default.svc.cluster.local"
    model: ZooKeeper.external("zk-headless.default.svc.cluster.local:2181")
    file: configmap-test-cluster-1-config
    line: zookeeper.connect=zk-headless.default.svc.cluster.local:2181
  - says: "image: confluentinc/cp-kafka:latest"
    model: Image.confluentKafka("docker.io/confluentinc/cp-kafka:7.9.1"); latest is refused
    file: statefulset-test-cluster-1
    path: /spec/template/spec/containers/0/image
    value: docker.io/confluentinc/cp-kafka:7.9.1
  - says: "leaderImbalanceRatio: 0.1"
    model: leaderImbalanceRatio(0.1), a percentage in Kafka 3.9
    file: configmap-test-cluster-1-config
    line: leader.imbalance.per.broker.percentage=10
  - says: "leaderImbalanceInterval: 600"
    model: leaderImbalanceCheckInterval(Duration.ofSeconds(600))
    file: configmap-test-cluster-1-config
    line: leader.imbalance.check.interval.seconds=600
  - says: "storageClass: emptyDir"
    model: Storage.emptyDir()
    file: statefulset-test-cluster-1
    path: /spec/template/spec/volumes/1/emptyDir/sizeLimit
    value: 50G
  - says: "minimumGracePeriod: 1200"
    model: stayOnFailedNode(Duration.ofSeconds(1200))
    file: statefulset-test-cluster-1
    path: /spec/template/spec/tolerations/0/tolerationSeconds
    value: "1200"
  - says: "jmxSidecar: false"
    model: Metrics.none(), one container only
    file: statefulset-test-cluster-1
    path: /spec/template/spec/containers/1
    value: null
  - says: "resources.cpu: 1"
    model: Cpu.cores(1)
    file: statefulset-test-cluster-1
    path: /spec/template/spec/containers/0/resources/requests/cpu
    value: "1"
  - says: "resources.memory: 1Gi"
    model: Size.gibibytes(1)
    file: statefulset-test-cluster-1
    path: /spec/template/spec/containers/0/resources/limits/memory
    value: 1Gi
  - says: "resources.diskSpace: 50G"
    model: sizeLimit(Size.of("50G"))
    file: statefulset-test-cluster-1
    path: /spec/template/spec/volumes/1/emptyDir/sizeLimit
    value: 50G
  - says: services and volumes are deployed with the cluster
    model: always; this is one of the services
    file: service-test-cluster-1
    path: /metadata/name
    value: test-cluster-1
  - says: a headless service at 9092
    model: serviceName("test-cluster-1")
    file: service-test-cluster-1
    path: /spec/clusterIP
    value: None
  - says: all brokers behind one service
    model: the bootstrap service
    file: service-test-cluster-1-bootstrap
    path: /spec/type
    value: ClusterIP
  - says: a NodePort for each broker
    model: Access.nodePorts("nodes.example.com", 30010)
    file: service-test-cluster-1-0-nodes
    path: /spec/ports/0/nodePort
    value: "30010"
  - says: an offset checker
    model: KafkaExporter.standard()
    file: deployment-test-cluster-1-kafka-exporter
    path: /spec/template/spec/containers/0/name
    value: kafka-exporter
  - says: a ZooKeeper of one node as a starter
    why: use ZooKeeper.ensemble(1), or 3 for production; the sample dev runs without ZooKeeper
  - says: a changed brokerCount adds brokers, without moving partitions to them
    model: Brokers.of(n)
    file: statefulset-test-cluster-1
    path: /spec/replicas
    value: "3"
  - says: a smaller brokerCount moves partitions away first
    why: "on purpose: generate and helm upgrade refuse fewer brokers, and say how to move their partitions first"
  - says: deleting the cluster stops all its pods
    model: always, with enough time for a clean shutdown
    file: statefulset-test-cluster-1
    path: /spec/template/spec/terminationGracePeriodSeconds
    value: "300"
  - says: only images of Confluent work
    why: any image with Kafka's scripts works, see Image.scripts
  - says: monitoring with a JMX sidecar (the list of things to do)
    why: use Metrics.jmxSidecar, see the sample fast-disks
