# Public installations of other Kafka charts, as values for the ready-made chart. Each setting that matters is listed under
#   said       with a text that the rendering must contain
#   otherwise  the same, where the chart reaches the purpose in another way: SCRAM for PLAIN, KRaft for ZooKeeper
#   missing    where no value says it
- name: 01 Argo CD, Bitnami 22
  values:
    storage: {size: 20Gi}
    metrics: {enabled: true}
    companions: {kafkaExporter: {enabled: true}}
  said: {3 nodes: "replicas: 3", disk: "storage: 20Gi", lag exporter: kafka-exporter:v, JMX metrics: -javaagent}
- name: 02 Argo CD, Bitnami 32
  values:
    topics: [{name: build-events, partitions: 3, replicationFactor: 1}]
    tls: {enabled: true, issuer: ca}
    users: [{name: user1, owns: [build-events]}]
  said: {address inside: "CLIENT://$host:9092", topic: build-events, login of clients: user1-kafka-credentials}
- name: 04 helmfile, Bitnami 25
  values:
    replicaCount: 5
    controller: {enabled: true}
    tls: {enabled: true, issuer: ca}
  said: {5 brokers: "replicas: 5", login of clients: "CLIENT:SASL_SSL", login of brokers: ssl.client.auth=required}
  missing: [Kafka 3.5.2]
- name: 06 shell, Bitnami 22
  values:
    config: {delete.topic.enable: true}
    global: {storageClass: longhorn}
    externalAccess: {enabled: true, acceptOpen: true, type: Addresses, port: 19092, addresses: ["192.0.2.70:19092", "192.0.2.71:19092", "192.0.2.72:19092"]}
    extraObjects:
    - apiVersion: v1
      kind: Service
      metadata: {name: kafka-0-outside}
      spec: {type: LoadBalancer, loadBalancerIP: 192.0.2.70, publishNotReadyAddresses: true, ports: [{port: 19092}], selector: {statefulset.kubernetes.io/pod-name: kafka-broker-0}}
    - apiVersion: v1
      kind: Service
      metadata: {name: kafka-1-outside}
      spec: {type: LoadBalancer, loadBalancerIP: 192.0.2.71, publishNotReadyAddresses: true, ports: [{port: 19092}], selector: {statefulset.kubernetes.io/pod-name: kafka-broker-1}}
    - apiVersion: v1
      kind: Service
      metadata: {name: kafka-2-outside}
      spec: {type: LoadBalancer, loadBalancerIP: 192.0.2.72, publishNotReadyAddresses: true, ports: [{port: 19092}], selector: {statefulset.kubernetes.io/pod-name: kafka-broker-2}}
  said:
    3 nodes: "replicas: 3"
    topics can be deleted: delete.topic.enable=true
    load balancer for each broker: "type: LoadBalancer"
    its port: "EXTERNAL://:19092"
    its addresses: "echo 192.0.2.70:19092 192.0.2.71:19092"
    disk: "storage: 1Gi"
    StorageClass: longhorn
- name: 07 Jsonnet, Bitnami 22
  values:
    config: {num.partitions: 2, delete.topic.enable: true, log.retention.hours: 768, log.retention.bytes: "1000000000", log.segment.bytes: "100000000"}
    resources: {requests: {cpu: 250m, memory: 1Gi}, limits: {memory: 1Gi}}
    heap: 512Mi
    storage: {size: 10Gi, className: fast}
    metrics: {enabled: true, existingConfigMap: kafka-jmx}
    clusterDomain: dev-eu.local
  said:
    3 nodes: "replicas: 3"
    replication factor: default.replication.factor=3
    partitions: num.partitions=2
    topics can be deleted: delete.topic.enable=true
    retention in hours: log.retention.hours=768
    retention in bytes: log.retention.bytes=1000000000
    segment size: log.segment.bytes=100000000
    addresses of pods that are not ready: "publishNotReadyAddresses: true"
    readiness delay: startupProbe
    CPU and memory: 250m
    heap: -Xmx512m
    disk: "storage: 10Gi"
    StorageClass: 'storageClassName: "fast"'
    JMX metrics: -javaagent
    own rules of the exporter: kafka-jmx
    PodDisruptionBudget: "maxUnavailable: 1"
    cluster domain: svc.dev-eu.local
- name: 08 Gradle, Bitnami 31
  values:
    fullnameOverride: shop-kafka
    replicaCount: 1
    storage: {persistent: false}
    config: {num.recovery.threads.per.data.dir: 1}
    resources: {requests: {cpu: 0.5}, limits: {cpu: 3, memory: 3Gi}}
    listeners: {client: {peers: [{podSelector: {}}, {namespaceSelector: {matchLabels: {name: monitoring}}}]}}
    metrics: {enabled: true, podMonitor: {enabled: true}, labels: {release: kps}}
    topics: [{name: shop-events, partitions: 3, replicationFactor: 1}]
  said:
    name: shop-kafka-broker
    single replicas: offsets.topic.replication.factor=1
    recovery threads: num.recovery.threads.per.data.dir=1
    1 node: "replicas: 1"
    no claims: "sizeLimit: 1Gi"
    CPU and memory: 'cpu: "0.5"'
    who may connect: "name: monitoring"
    JMX metrics: -javaagent
    ServiceMonitor: "kind: PodMonitor"
    topic: shop-events
- name: 09 shell, Bitnami 31
  values:
    image: {registry: images.example.net, repository: public/kafka}
    storage: {size: 8Gi}
    tls: {enabled: true, issuer: ca}
    users: [{name: user1, produces: ["*"], consumes: ["*"], passwordSecret: user1-password}]
  said: {mirror: images.example.net/public/kafka, 3 nodes: "replicas: 3", disk: "storage: 8Gi"}
  otherwise: {login with PLAIN: password.secret=user1-password}
  missing: [Kafka 3.9.0]
- name: 11 notes, Bitnami
  values:
    storage: {size: 500Gi, className: fast-nvme}
    resources: {requests: {cpu: "2"}, limits: {memory: 8Gi, cpu: "4"}}
    config:
      {num.network.threads: 8, num.io.threads: 16, socket.send.buffer.bytes: 102400, socket.receive.buffer.bytes: 102400,
       socket.request.max.bytes: 104857600, log.retention.hours: 168, log.segment.bytes: 1073741824, log.retention.check.interval.ms: 300000,
       log.cleanup.policy: delete, default.replication.factor: 3, min.insync.replicas: 2, num.partitions: 6, compression.type: lz4,
       message.max.bytes: 10485760, auto.create.topics.enable: false}
    tls: {enabled: true, issuer: ca}
    users: [{name: shop, owns: [shop-*]}]
    metrics: {enabled: true, podMonitor: {enabled: true}}
    companions: {kafkaExporter: {enabled: true}}
  said:
    disk: "storage: 500Gi"
    StorageClass: fast-nvme
    CPU and memory: 'memory: "8Gi"'
    15 broker settings: compression.type=lz4
    users with SCRAM: shop-kafka-credentials
    JMX metrics: -javaagent
    lag exporter: --sasl.username=kafka-kafka-exporter
    ServiceMonitor: "kind: PodMonitor"
- name: 13 Flux, Bitnami 12
  values:
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms: [{matchExpressions: [{key: example.com/high-priority, operator: Exists}]}]
    storage: {size: 8Gi, className: balanced}
    podLabels: {release: kafka}
    tls: {enabled: true, issuer: ca}
    users: [{name: admin, produces: ["*"], consumes: ["*"], passwordSecret: kafka}]
  said:
    node affinity: example.com/high-priority
    brokers apart: podAntiAffinity
    login of brokers and clients: admin-kafka-credentials
    disk: "storage: 8Gi"
    StorageClass: balanced
    labels of pods: '"release": "kafka"'
    3 nodes: "replicas: 3"
    CPU: 100m
  otherwise: {outside ZooKeeper: controller.quorum.voters}
  missing: [Kafka 2.7]
- name: 15 Argo CD, Bitnami 31
  values:
    config: {log.retention.hours: 72, default.replication.factor: 3, num.partitions: 3}
    resources: {requests: {cpu: 500m}, limits: {memory: 2Gi}}
    storage: {size: 8Gi}
    topics: [{name: ships, partitions: 3, replicationFactor: 3, config: {max.message.bytes: 64000, flush.messages: 1}}]
  said:
    retention: log.retention.hours=72
    replication factor: default.replication.factor=3
    partitions: num.partitions=3
    heap in percent: -Xmx1024m
    plain text: "CLIENT:PLAINTEXT"
    3 nodes: "replicas: 3"
    CPU and memory by preset: 500m
    disk: "storage: 8Gi"
    topic with settings: max.message.bytes=64000
- name: 16 Pulumi, Bitnami 32, from 514-labs/boreal-byoc-examples
  values:
    config: {default.replication.factor: 3, offsets.topic.replication.factor: 1, transaction.state.log.replication.factor: 1}
    storage: {persistent: false}
    tls: {enabled: true, issuer: ca}
    users: [{name: shop, produces: ["*"], consumes: ["*"]}]
  said:
    login of brokers: ssl.client.auth=required
    replication factor: default.replication.factor=3
    single replicas of internal topics: offsets.topic.replication.factor=1
    no claims: "sizeLimit: 1Gi"
  otherwise: {user with PLAIN: shop-kafka-credentials, ZooKeeper with a login: "CONTROLLER_TLS:SSL"}
  missing: [plain text for clients while brokers log in]
- name: 17 shell, Bitnami 32, from AJAYKE/KUBERNETES
  values:
    storage: {size: 8Gi}
    config: {log.retention.check.interval.ms: 300000, log.retention.hours: 8760, log.segment.bytes: 1073741824}
  said:
    3 nodes: "replicas: 3"
    plain text: "CLIENT:PLAINTEXT"
    disk: "storage: 8Gi"
    retention: log.retention.hours=8760
    segment size: log.segment.bytes=1073741824
    interval of the retention check: log.retention.check.interval.ms=300000
- name: 18 helm command, Bitnami 25, from IliePM/mlops-infra
  values:
    externalAccess: {enabled: true, acceptOpen: true, type: NodePort, firstNodePort: 31001}
    extraObjects:
    - apiVersion: v1
      kind: Service
      metadata: {name: kafka-first-contact}
      spec: {type: NodePort, ports: [{port: 9094, nodePort: 31000}], selector: {app.kubernetes.io/instance: kafka, app.kubernetes.io/component: broker}}
  said:
    node port for each broker: kafka-broker-2-external
    fixed ports: "nodePort: 31003"
    addresses found by the chart: status.hostIP
    node port for the first contact: "nodePort: 31000"
    plain text from outside: "EXTERNAL:PLAINTEXT"
  missing: [a login inside while the outside is open]
- name: 19 Argo CD, Bitnami 31, from PNC-SRE-Capstone-Team/SRE-Capstone
  values:
    resources: {requests: {cpu: "1"}, limits: {cpu: 1500m, memory: 3Gi}}
    externalAccess: {enabled: true, acceptOpen: true, type: Addresses, addresses: ["192.0.2.11:9094", "192.0.2.12:9094", "192.0.2.13:9094"]}
    extraObjects:
    - apiVersion: v1
      kind: Service
      metadata: {name: kafka-0-outside}
      spec: {type: NodePort, externalIPs: [192.0.2.11], publishNotReadyAddresses: true, ports: [{port: 9094}], selector: {statefulset.kubernetes.io/pod-name: kafka-broker-0}}
    - apiVersion: v1
      kind: Service
      metadata: {name: kafka-1-outside}
      spec: {type: NodePort, externalIPs: [192.0.2.12], publishNotReadyAddresses: true, ports: [{port: 9094}], selector: {statefulset.kubernetes.io/pod-name: kafka-broker-1}}
    - apiVersion: v1
      kind: Service
      metadata: {name: kafka-2-outside}
      spec: {type: NodePort, externalIPs: [192.0.2.13], publishNotReadyAddresses: true, ports: [{port: 9094}], selector: {statefulset.kubernetes.io/pod-name: kafka-broker-2}}
  said:
    3 nodes: "replicas: 3"
    plain text: "CLIENT:PLAINTEXT"
    Service for each broker: "type: NodePort"
    its addresses: "echo 192.0.2.11:9094 192.0.2.12:9094"
    its port: "EXTERNAL://:9094"
    plain text from outside: "EXTERNAL:PLAINTEXT"
    CPU and memory by preset: 1500m
- name: 20 values file, Bitnami 32, from RhianLopes/flink-playground
  values:
    replicaCount: 1
    image: {tag: 4.0.0}
    config: {num.partitions: 3}
  said:
    Kafka 4.0.0: "apache/kafka:4.0.0"
    1 node: "replicas: 1"
    plain text: "CLIENT:PLAINTEXT"
    single replicas: offsets.topic.replication.factor=1
    partitions: num.partitions=3
  otherwise: {ZooKeeper: controller.quorum.voters}
