# StatefulSets on Google's cloud.
# Three brokers and three ZooKeeper servers, with separate manifests that must be created in the right order.
sample: gcp-statefulset
cluster: kafka
facts:
  - says: three Kafka brokers
    model: Brokers.of(3)
    file: statefulset-kafka
    path: /spec/replicas
    value: "3"
  - says: three ZooKeeper instances
    model: ZooKeeper.ensemble(3)
    file: statefulset-zoo
    path: /spec/replicas
    value: "3"
  - says: everything in a namespace
    model: Namespace.created("kafka")
    file: namespace-kafka
    path: /metadata/name
    value: kafka
  - says: DNS names kafka-N.broker.kafka(.svc.cluster.local)
    model: name("kafka").serviceName("broker")
    file: configmap-kafka-config
    line: host="$POD_NAME.broker.kafka.svc.cluster.local"
  - says: a storage class makes volumes by itself
    model: StorageClass.of("kafka-ssd", "pd.csi.storage.gke.io")
    file: storageclass-kafka-ssd
    path: /provisioner
    value: pd.csi.storage.gke.io
  - says: the type of Google's disks
    model: parameter("type", "pd-ssd")
    file: storageclass-kafka-ssd
    path: /parameters/type
    value: pd-ssd
  - says: the class is added to the StatefulSet
    model: storageClass("kafka-ssd")
    file: statefulset-kafka
    path: /spec/volumeClaimTemplates/0/spec/storageClassName
    value: kafka-ssd
  - says: alternatively, claims are created by hand
    model: asManifests()
    file: persistentvolumeclaim-data-zoo-0
    path: /spec/resources/requests/storage
    value: 10Gi
  - says: alternatively, volumes are created by hand, for example in minikube
    why: see the sample minikube-hostpath
  - says: Kafka has its own ZooKeeper cluster
    model: ZooKeeper.ensemble(3)
    file: configmap-kafka-config
    line: zookeeper.connect=zoo-0.zookeeper.kafka.svc.cluster.local:2181,zoo-1.zookeeper.kafka.svc.cluster.local:2181,zoo-2.zookeeper.kafka.svc.cluster.local:2181
  - says: the official docker image of ZooKeeper
    model: the default
    file: statefulset-zoo
    path: /spec/template/spec/containers/0/image
    value: docker.io/library/zookeeper:3.9.5
  - says: a start script guesses the id from the hostname
    model: always
    file: configmap-zoo-config
    line: echo "$((${POD_NAME##*-} + 1))" >/data/myid
  - says: without ZooKeeper's data, Kafka does not know its topics
    model: "always: snapshots and transaction log are on the claim"
    file: statefulset-zoo
    line: "mountPath: /datalog"
  - says: ZooKeeper runs as a StatefulSet with persistent storage
    model: Storage.claim
    file: statefulset-zoo
    path: /spec/volumeClaimTemplates/0/metadata/name
    value: data
  - says: a headless service of ZooKeeper
    model: serviceName("zookeeper")
    file: service-zookeeper
    path: /spec/clusterIP
    value: None
  - says: a service for ZooKeeper's clients, zookeeper:2181
    model: "the headless service; a NetworkPolicy allows only the brokers"
    file: service-zookeeper
    line: "port: 2181"
  - says: a headless service of the brokers
    model: serviceName("broker")
    file: service-broker
    path: /spec/clusterIP
    value: None
  - says: a service of Kafka
    model: networking(n -> n.bootstrapService("kafka"))
    file: service-kafka
    path: /spec/ports/0/port
    value: "9092"
  - says: brokers register kafka-0.broker.kafka.svc.cluster.local:9092, PLAINTEXT
    model: always
    file: configmap-kafka-config
    line: echo "advertised.listeners=REPLICATION://$host:9091,CLIENT://$host:9092"
  - says: Kafka-manager, to which the cluster is added manually
    model: Cmak.of(…), which adds the cluster itself
    file: configmap-kafka-cmak
    line: body="name=kafka&zkHosts=$ZK_HOSTS&kafkaVersion=3.1.0&securityProtocol=PLAINTEXT"
  - says: a job that creates a topic, and fails if it exists
    model: topics(Topic.named("test1")…), whose Job changes nothing if all is as described
    file: configmap-kafka-topics
    line: retention.ms=86400000
  - says: pods that keep consuming, but do not exit on failures of the cluster
    model: testClients("test1"); they go on, and say what is missing and how long the longest pause was
    file: deployment-kafka-test-clients
    path: /spec/template/spec/containers/1/name
    value: consumer
  - says: the namespace is deleted to clean up, volumes by hand
    model: "StorageClass, with the default reclaimPolicy: Retain"
    file: storageclass-kafka-ssd
    path: /reclaimPolicy
    value: Retain
  - says: no service for clients outside of Kubernetes
    why: "listeners with Access.loadBalancers or Access.nodePorts, as in the sample external"
