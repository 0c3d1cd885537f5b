# The templates read the defaults from this file, because Helm hides values.yaml from them.
# To change a value, use -f or --set.
defaults:
  acceptedChanges: []
  affinity: {}
  certificates.issuer: kafka-ca
  clusterDomain: cluster.local
  commonAnnotations: {}
  commonLabels: {}
  config: {}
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
  image.tag: 4.3.1
  imagePullSecrets: []
  listeners.client.peers:
  - podSelector: {}
  logFormat: TEXT
  logLevel: INFO
  networkPolicy.enabled: true
  nodeSelector: {}
  openshift: false
  podAnnotations: {}
  podAntiAffinity: required
  podDisruptionBudget.enabled: true
  podLabels: {}
  priorityClassName: ""
  rebalancing: 50Mi
  resources.limits.cpu: ""
  resources.limits.memory: 8Gi
  resources.requests.cpu: "2"
  resources.requests.memory: ""
  service.annotations: {}
  serviceAccount.annotations: {}
  storage.className: ""
  storage.size: 200Gi
  superUsers: []
  terminationGracePeriodSeconds: 300
  tolerations: []
  topics:
  - config:
      retention.ms: "604800000"
    diskShare: 40
    name: input-topic
    partitions: 12
  - config:
      retention.ms: "259200000"
    name: enriched
    partitions: 6
  - config:
      cleanup.policy: "compact,delete"
      retention.ms: "2592000000"
    name: customers
    partitions: 3
  - deleted: true
    name: input-topic-v1
  topologySpread: false
described:
  podAnnotations: {}
  podLabels: {}
mayBeEmpty:
- image.registry
- listeners.client.peers
- rebalancing
- topics
openIfPublished:
- listeners.client.peers
renamed:
  imagePullPolicy:
  - image.pullPolicy
  networkPolicy.clientPeers:
  - listeners.client.peers
  resources.cpu:
  - resources.requests.cpu
  resources.cpuLimit:
  - resources.limits.cpu
  resources.memory:
  - resources.limits.memory
