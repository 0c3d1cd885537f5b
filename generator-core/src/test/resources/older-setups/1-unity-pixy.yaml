# An image of Kafka, Pixy and Kontrol.
# A StatefulSet from 2017 with an image that contains Kafka 0.10.2.1, the proxy Pixy and the agent Kontrol. In the sample, each is a
# container of its own, with its own image.
sample: unity-pixy
cluster: kafka
facts:
  - says: an image that packages Kafka, Pixy and Kontrol
    model: Image.kafka("registry.example.com:5005/ads-infra-kafka:3.9.1")
    file: statefulset-kafka
    path: /spec/template/spec/containers/0/image
    value: registry.example.com:5005/ads-infra-kafka:3.9.1
  - says: control tiers are named in the manifest
    model: KontrolAgent.of(…, "kontrol.test.svc")
    file: statefulset-kafka
    line: 'value: "{\"kontrol.unity3d.com/master\": \"kontrol.test.svc\"}"'
  - says: an automaton restarts a broker that fails
    model: "always: Kubernetes restarts the container when Kafka exits"
    file: configmap-kafka-config
    line: export KAFKA_HEAP_OPTS="-Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError"
  - says: the configuration files are rendered when the pod starts
    model: always
    file: configmap-kafka-config
    line: cat /etc/kafka-k8s/server.properties
  - says: telegraf is configured with them
    model: Telegraf.toOpenTsdb("kairosdb.us-east-1.applifier.info")
    file: configmap-kafka-config
    line: host = "tcp://kairosdb.us-east-1.applifier.info"
  - says: broker ids are assigned dynamically
    model: always
    file: configmap-kafka-config
    line: echo "broker.id=${POD_NAME##*-}"
  - says: the proxy serves gRPC at 19091
    model: KafkaPixy.standard()
    file: service-kafka
    line: "port: 19091"
  - says: the proxy serves HTTP at 19092
    model: KafkaPixy.standard()
    file: service-kafka
    line: "port: 19092"
  - says: a stateful set keeps volumes properly assigned
    model: Storage.claim
    file: statefulset-kafka
    path: /spec/volumeClaimTemplates/0/kind
    value: PersistentVolumeClaim
  - says: "apiVersion: apps/v1beta1"
    model: today's version
    file: statefulset-kafka
    path: /apiVersion
    value: apps/v1
  - says: "kind: StatefulSet"
    model: Brokers
    file: statefulset-kafka
    path: /kind
    value: StatefulSet
  - says: "metadata.name: kafka"
    model: name("kafka")
    file: statefulset-kafka
    path: /metadata/name
    value: kafka
  - says: "metadata.namespace: test"
    model: namespace("test")
    file: statefulset-kafka
    path: /metadata/namespace
    value: test
  - says: "serviceName: kafka"
    model: serviceName("kafka")
    file: statefulset-kafka
    path: /spec/serviceName
    value: kafka
  - says: "replicas: 3"
    model: Brokers.of(3)
    file: statefulset-kafka
    path: /spec/replicas
    value: "3"
  - says: "labels, app: kafka"
    model: label("app", "kafka")
    file: statefulset-kafka
    path: /spec/template/metadata/labels/app
    value: kafka
  - says: "labels, role: broker"
    model: label("role", "broker")
    file: statefulset-kafka
    path: /spec/template/metadata/labels/role
    value: broker
  - says: "labels, tier: data"
    model: label("tier", "data")
    file: statefulset-kafka
    path: /spec/template/metadata/labels/tier
    value: data
  - says: "annotation kontrol.unity3d.com/opentsdb"
    model: annotation("kontrol.unity3d.com/opentsdb", …)
    file: statefulset-kafka
    path: /spec/template/metadata/annotations/kontrol.unity3d.com~1opentsdb
    value: kairosdb.us-east-1.applifier.info
  - says: "overrides, default.replication.factor=3"
    model: config(c -> c.properties(…))
    file: configmap-kafka-config
    line: default.replication.factor=3
  - says: "overrides, num.partitions=32"
    model: config(c -> c.properties(…))
    file: configmap-kafka-config
    line: num.partitions=32
  - says: "overrides, retention.ms=259200000"
    model: config(c -> c.properties(…)); retention.ms itself, a key of topics, is refused with the hint at log.retention.ms
    file: configmap-kafka-config
    line: log.retention.ms=259200000
  - says: "nodeSelector, unity3d.com/array: data"
    model: onNodes("unity3d.com/array", "data")
    file: statefulset-kafka
    path: /spec/template/spec/nodeSelector/unity3d.com~1array
    value: data
  - says: "podAntiAffinity, requiredDuringScheduling…, topologyKey: kubernetes.io/hostname"
    model: Placement.separate(Topology.HOST)
    file: statefulset-kafka
    path: /spec/template/spec/affinity/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution/0/topologyKey
    value: kubernetes.io/hostname
  - says: "podAntiAffinity, labelSelector"
    model: derived from the labels of the brokers
    file: statefulset-kafka
    path: /spec/template/spec/affinity/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution/0/labelSelector/matchLabels/app.kubernetes.io~1component
    value: broker
  - says: "containers, name: kafka"
    model: always
    file: statefulset-kafka
    path: /spec/template/spec/containers/0/name
    value: kafka
  - says: "imagePullPolicy: Always"
    model: pullPolicy(PullPolicy.ALWAYS)
    file: statefulset-kafka
    path: /spec/template/spec/containers/0/imagePullPolicy
    value: Always
  - says: "volumeMounts, name: data, mountPath: /data"
    model: mountPath("/data")
    file: statefulset-kafka
    line: "mountPath: /data"
  - says: "containerPort: 8000"
    model: KontrolAgent.of(…)
    file: statefulset-kafka
    line: "containerPort: 8000"
  - says: "containerPort: 9092"
    model: always, the client listener
    file: statefulset-kafka
    line: "containerPort: 9092"
  - says: "containerPort: 19091"
    model: KafkaPixy.standard()
    file: statefulset-kafka
    line: "containerPort: 19091"
  - says: "containerPort: 19092"
    model: KafkaPixy.standard()
    file: statefulset-kafka
    line: "containerPort: 19092"
  - says: "protocol: TCP"
    model: always
    file: statefulset-kafka
    path: /spec/template/spec/containers/0/ports/0/protocol
    value: TCP
  - says: "env NAMESPACE, fieldPath: metadata.namespace"
    model: env("NAMESPACE", EnvironmentSource.field("metadata.namespace"))
    file: statefulset-kafka
    line: "fieldPath: metadata.namespace"
  - says: "volumeClaimTemplates, name: data"
    model: Storage.claim
    file: statefulset-kafka
    path: /spec/volumeClaimTemplates/0/metadata/name
    value: data
  - says: "volumeClaimTemplates, namespace: test"
    why: "not needed: claims are always in the namespace of the StatefulSet"
  - says: "annotation volume.beta.kubernetes.io/storage-class: ebs"
    model: storageClass("ebs"); the annotation became a field
    file: statefulset-kafka
    path: /spec/volumeClaimTemplates/0/spec/storageClassName
    value: ebs
  - says: the class ebs, which must exist
    model: StorageClass.of("ebs", "ebs.csi.aws.com")
    file: storageclass-ebs
    path: /provisioner
    value: ebs.csi.aws.com
  - says: "accessModes: ReadWriteOnce"
    model: the default
    file: statefulset-kafka
    path: /spec/volumeClaimTemplates/0/spec/accessModes/0
    value: ReadWriteOnce
  - says: "storage: 250Gi"
    model: Storage.claim(Size.gibibytes(250))
    file: statefulset-kafka
    path: /spec/volumeClaimTemplates/0/spec/resources/requests/storage
    value: 250Gi
