# The templates read the defaults from this file, because Helm hides values.yaml from them.
# To change a value, use -f or --set.
defaults:
  acceptedChanges: []
  affinity: {}
  clusterDomain: cluster.local
  commonAnnotations: {}
  commonLabels: {}
  companions.kafkaExporter.enabled: false
  companions.kafkaExporter.image.digest: ""
  companions.kafkaExporter.image.pullPolicy: IfNotPresent
  companions.kafkaExporter.image.registry: docker.io
  companions.kafkaExporter.image.repository: danielqsj/kafka-exporter
  companions.kafkaExporter.image.tag: v1.9.0
  config: {}
  controller.affinity: {}
  controller.enabled: false
  controller.nodeSelector: {}
  controller.podAntiAffinity: preferred
  controller.replicaCount: 3
  controller.resources.limits.cpu: ""
  controller.resources.limits.memory: 768Mi
  controller.resources.requests.cpu: 100m
  controller.resources.requests.memory: ""
  controller.storage.className: ""
  controller.storage.size: 1Gi
  controller.tolerations: []
  env: {}
  envFromSecrets: []
  externalAccess.acceptOpen: false
  externalAccess.addresses: []
  externalAccess.annotations: {}
  externalAccess.domain: ""
  externalAccess.enabled: false
  externalAccess.firstNodePort: 30010
  externalAccess.host: ""
  externalAccess.peers: []
  externalAccess.port: 9094
  externalAccess.type: LoadBalancer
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
  image.tag: 4.4.0
  imagePullSecrets: []
  leavingBrokers: 0
  listeners.client.peers:
  - podSelector: {}
  logFormat: TEXT
  logLevel: INFO
  metrics.dashboard.enabled: false
  metrics.enabled: false
  metrics.existingConfigMap: ""
  metrics.image.digest: ""
  metrics.image.pullPolicy: IfNotPresent
  metrics.image.registry: quay.io
  metrics.image.repository: strimzi/kafka
  metrics.image.tag: "1.2.0-kafka-4.3.1"
  metrics.labels: {}
  metrics.podMonitor.enabled: false
  metrics.prometheusRule.enabled: false
  networkPolicy.enabled: true
  nodeSelector: {}
  openshift: false
  podAnnotations: {}
  podAntiAffinity: preferred
  podDisruptionBudget.enabled: true
  podLabels: {}
  priorityClassName: ""
  rebalancing: ""
  replicaCount: 3
  resources.limits.cpu: ""
  resources.limits.memory: 768Mi
  resources.requests.cpu: 100m
  resources.requests.memory: ""
  service.annotations: {}
  serviceAccount.annotations: {}
  storage.className: ""
  storage.persistent: true
  storage.size: 1Gi
  superUsers: []
  terminationGracePeriodSeconds: 300
  tls.enabled: false
  tls.existingSecret: ""
  tls.issuer: ""
  tls.issuerKind: Issuer
  tls.subject: ""
  tolerations: []
  topics: []
  topologySpread: true
  users: []
described:
  podAnnotations: {}
  podLabels: {}
mayBeEmpty:
- companions.kafkaExporter.image.registry
- image.registry
- listeners.client.peers
- metrics.image.registry
openIfPublished:
- listeners.client.peers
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
  - companions.kafkaExporter.image.pullPolicy
  networkPolicy.clientPeers:
  - listeners.client.peers
  resources.cpu:
  - resources.requests.cpu
  resources.cpuLimit:
  - resources.limits.cpu
  resources.memory:
  - resources.limits.memory
