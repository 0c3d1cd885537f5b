# A talk about operating Kafka on Kubernetes.
# Notes from a talk that recommends the fast local disks of the nodes and Kafka's own replication, instead of persistent volumes.
sample: fast-disks
cluster: fast
facts:
  - says: each broker has an id, and brokers need to find each other
    model: always
    file: configmap-fast-broker-config
    line: echo "broker.id=${POD_NAME##*-}"
  - says: a ZooKeeper cluster with persistence
    model: ZooKeeper.ensemble(3).storage(Storage.claim(…))
    file: statefulset-fast-zookeeper
    path: /spec/volumeClaimTemplates/0/spec/resources/requests/storage
    value: 10Gi
  - says: StatefulSets with stable identity and storage
    model: Brokers, ZooKeeper
    file: statefulset-fast-broker
    path: /kind
    value: StatefulSet
  - says: rolling updates
    model: always
    file: statefulset-fast-broker
    path: /spec/updateStrategy/type
    value: RollingUpdate
  - says: ordered startup
    model: "deliberately not: pods start in parallel, because a quorum needs several of them"
    file: statefulset-fast-broker
    path: /spec/podManagementPolicy
    value: Parallel
  - says: a discovery service for Kafka
    model: the bootstrap service
    file: service-fast-bootstrap
    path: /spec/ports/0/port
    value: "9092"
  - says: a discovery service for ZooKeeper
    model: "the headless service; a NetworkPolicy allows only the brokers"
    file: service-fast-zookeeper-headless
    line: "port: 2181"
  - says: a headless service of the brokers, which a stateful set needs
    model: always
    file: service-fast-broker-headless
    path: /spec/clusterIP
    value: None
  - says: a Helm chart
    model: always
    file: chart/Chart
    path: /name
    value: fast
  - says: "a node selector, disk: fast"
    model: onNodes("disk", "fast")
    file: statefulset-fast-broker
    path: /spec/template/spec/nodeSelector/disk
    value: fast
  - says: anti-affinity, preferredDuringScheduling…
    model: Placement.preferSeparate(Topology.HOST)
    file: statefulset-fast-broker
    path: /spec/template/spec/affinity/podAntiAffinity/preferredDuringSchedulingIgnoredDuringExecution/0/podAffinityTerm/topologyKey
    value: kubernetes.io/hostname
  - says: an emptyDir is kept when the container crashes
    model: Storage.emptyDir()
    file: statefulset-fast-broker
    path: /spec/template/spec/volumes/1/emptyDir/sizeLimit
    value: 400Gi
  - says: five brokers and two replicas can lose one broker
    model: defaultReplicationFactor(2); README.md of the manifests spells out the budget
    file: configmap-fast-broker-config
    line: default.replication.factor=2
  - says: enough brokers
    model: Brokers.of(5)
    file: statefulset-fast-broker
    path: /spec/replicas
    value: "5"
  - says: local persistent volumes are to come soon
    why: supported now, see Storage.local
  - says: a readiness probe with kafka-broker-api-versions.sh
    model: always, but it checks that the broker is in sync, and starts no JVM for each probe
    file: statefulset-fast-broker
    path: /spec/template/spec/containers/0/readinessProbe/exec/command/2
    value: "[ ! -f /etc/kafka-k8s/ready.sh ] || exec /bin/sh /etc/kafka-k8s/ready.sh"
  - says: a liveness probe at the TCP port
    why: deliberately left out, because it kills brokers that are recovering their logs
  - says: Prometheus and JMX
    model: Metrics.jmxSidecar(…)
    file: statefulset-fast-broker
    path: /spec/template/spec/containers/1/name
    value: jmx-exporter
  - says: consumers and producers as deployments
    why: "testClients(…), as in the sample gcp-statefulset"
  - says: a secured cluster
    why: "security(…) and Listener.scram, as in the sample secured"
  - says: topics as code, also with a retention that follows the disk, and one configuration for all environments
    why: "topics(…) and diskShare(…), as in the sample topics-as-code"
  - says: applications name the topics that they use, and get a user of their own
    why: "applications(…), as in the sample topics-as-code, with Secrets such as kafka-consumer-kafka-credentials"
  - says: clusters scale up
    model: Brokers.of(n)
    file: statefulset-fast-broker
    path: /spec/replicas
    value: "5"
  - says: scaling down, evacuation and upgrades are tricky
    why: what loses data is refused with the steps to take instead, see docs/changes.md
  - says: two to four CPUs
    model: Cpu.cores(2)
    file: statefulset-fast-broker
    path: /spec/template/spec/containers/0/resources/requests/cpu
    value: "2"
  - says: two to four GB of memory
    model: Size.gibibytes(4)
    file: statefulset-fast-broker
    path: /spec/template/spec/containers/0/resources/limits/memory
    value: 4Gi
  - says: half of it for the JVM's heap
    model: heapPercent(50), the default
    file: configmap-fast-broker-config
    line: export KAFKA_HEAP_OPTS="-Xms2048m -Xmx2048m -XX:+ExitOnOutOfMemoryError"
  - says: ZooKeeper and brokers on the same nodes reduce the network's load
    model: preferCoordinationNodes()
    file: statefulset-fast-broker
    path: /spec/template/spec/affinity/podAffinity/preferredDuringSchedulingIgnoredDuringExecution/0/podAffinityTerm/labelSelector/matchLabels/app.kubernetes.io~1component
    value: zookeeper
  - says: the same goes for clients
    model: preferNodesOf("app.kubernetes.io/part-of", "shop")
    file: statefulset-fast-broker
    path: /spec/template/spec/affinity/podAffinity/preferredDuringSchedulingIgnoredDuringExecution/1/podAffinityTerm/labelSelector/matchLabels/app.kubernetes.io~1part-of
    value: shop
  - says: the number of persistent volumes of a node is limited, so use none
    model: Storage.emptyDir()
    file: statefulset-fast-broker
    path: /spec/volumeClaimTemplates
    value: null
