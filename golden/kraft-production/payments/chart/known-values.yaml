# The templates read the defaults from this file, because Helm hides values.yaml from them.
# To change a value, use -f or --set.
defaults:
  acceptedChanges: []
  affinity: {}
  clusterDomain: cluster.local
  commonAnnotations: {}
  commonLabels:
    example.com/team: payments
  config:
    auto.create.topics.enable: "false"
    log.retention.ms: "604800000"
  controller.affinity: {}
  controller.nodeSelector: {}
  controller.podAntiAffinity: required
  controller.resources.limits.cpu: ""
  controller.resources.limits.memory: 2Gi
  controller.resources.requests.cpu: 500m
  controller.resources.requests.memory: ""
  controller.storage.className: ""
  controller.storage.size: 10Gi
  controller.tolerations: []
  env:
    TZ: Etc/UTC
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
  image.tag: 4.3.1
  imagePullSecrets: []
  leavingBrokers: 0
  listeners.client.peers:
  - namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: shop
  logFormat: TEXT
  logLevel: INFO
  metrics.enabled: true
  metrics.image.digest: ""
  metrics.image.pullPolicy: IfNotPresent
  metrics.image.registry: quay.io
  metrics.image.repository: strimzi/kafka
  metrics.image.tag: "1.2.0-kafka-4.3.1"
  networkPolicy.enabled: true
  nodeSelector: {}
  openshift: false
  podAnnotations: {}
  podAntiAffinity: required
  podDisruptionBudget.enabled: true
  podLabels: {}
  priorityClassName: ""
  rebalancing: ""
  replicaCount: 3
  resources.limits.cpu: ""
  resources.limits.memory: 8Gi
  resources.requests.cpu: "2"
  resources.requests.memory: ""
  service.annotations: {}
  serviceAccount.annotations: {}
  storage.className: ""
  storage.size: 100Gi
  terminationGracePeriodSeconds: 300
  tolerations:
  - key: dedicated
    operator: Equal
    value: kafka
  topics: []
  topologySpread: true
described:
  podAnnotations: {}
  podLabels: {}
mayBeEmpty:
- commonLabels
- config
- env
- image.registry
- listeners.client.peers
- metrics.image.registry
- tolerations
openIfPublished: []
renamed:
  controller.resources.cpu:
  - controller.resources.requests.cpu
  controller.resources.cpuLimit:
  - controller.resources.limits.cpu
  controller.resources.memory:
  - controller.resources.limits.memory
  imagePullPolicy:
  - image.pullPolicy
  - metrics.image.pullPolicy
  networkPolicy.clientPeers:
  - listeners.client.peers
  resources.cpu:
  - resources.requests.cpu
  resources.cpuLimit:
  - resources.limits.cpu
  resources.memory:
  - resources.limits.memory
