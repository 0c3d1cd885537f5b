# The templates read the defaults from this file, because Helm hides values.yaml from them.
# To change a value, use -f or --set.
defaults:
  acceptedChanges: []
  affinity: {}
  clusterDomain: cluster.local
  commonAnnotations: {}
  commonLabels: {}
  config:
    default.replication.factor: "2"
    offsets.topic.replication.factor: "2"
    transaction.state.log.replication.factor: "2"
  env: {}
  envFromSecrets: []
  extraObjects: []
  fullnameOverride: ""
  global.defaultStorageClass: ""
  global.imagePullSecrets: []
  global.imageRegistry: ""
  global.storageClass: ""
  heap: ""
  image.digest: ""
  image.pullPolicy: IfNotPresent
  image.registry: docker.io
  image.repository: apache/kafka
  image.tag: 3.9.1
  imagePullSecrets: []
  leavingBrokers: 0
  listeners.client.peers:
  - podSelector: {}
  logLevel: INFO
  metrics.enabled: true
  metrics.image.digest: ""
  metrics.image.pullPolicy: IfNotPresent
  metrics.image.registry: quay.io
  metrics.image.repository: strimzi/kafka
  metrics.image.tag: "1.2.0-kafka-4.3.1"
  networkPolicy.enabled: true
  nodeSelector:
    disk: fast
  openshift: false
  podAnnotations: {}
  podAntiAffinity: preferred
  podDisruptionBudget.enabled: true
  podLabels: {}
  priorityClassName: ""
  rebalancing: ""
  replicaCount: 5
  resources.limits.cpu: ""
  resources.limits.memory: 4Gi
  resources.requests.cpu: "2"
  resources.requests.memory: ""
  service.annotations: {}
  serviceAccount.annotations: {}
  terminationGracePeriodSeconds: 300
  tolerations: []
  topics: []
  topologySpread: false
  zookeeper.affinity: {}
  zookeeper.image.digest: ""
  zookeeper.image.pullPolicy: IfNotPresent
  zookeeper.image.registry: docker.io
  zookeeper.image.repository: library/zookeeper
  zookeeper.image.tag: 3.9.5
  zookeeper.nodeSelector: {}
  zookeeper.podAntiAffinity: preferred
  zookeeper.resources.limits.cpu: ""
  zookeeper.resources.limits.memory: 1Gi
  zookeeper.resources.requests.cpu: 500m
  zookeeper.resources.requests.memory: ""
  zookeeper.storage.className: ""
  zookeeper.storage.size: 10Gi
  zookeeper.tolerations: []
described:
  podAnnotations: {}
  podLabels: {}
mayBeEmpty:
- config
- image.registry
- listeners.client.peers
- metrics.image.registry
- nodeSelector
- zookeeper.image.registry
openIfPublished:
- listeners.client.peers
renamed:
  imagePullPolicy:
  - image.pullPolicy
  - metrics.image.pullPolicy
  - zookeeper.image.pullPolicy
  networkPolicy.clientPeers:
  - listeners.client.peers
  resources.cpu:
  - resources.requests.cpu
  resources.cpuLimit:
  - resources.limits.cpu
  resources.memory:
  - resources.limits.memory
  zookeeper.resources.cpu:
  - zookeeper.resources.requests.cpu
  zookeeper.resources.cpuLimit:
  - zookeeper.resources.limits.cpu
  zookeeper.resources.memory:
  - zookeeper.resources.limits.memory
