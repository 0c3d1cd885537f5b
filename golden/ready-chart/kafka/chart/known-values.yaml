# The templates read the defaults from this file, because Helm hides values.yaml from them.
# To change a value, use -f or --set.
defaults:
  acceptedChanges: []
  affinity: {}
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
  image.tag: 4.4.0
  imagePullSecrets: []
  listeners.client.peers:
  - podSelector: {}
  logFormat: TEXT
  logLevel: INFO
  networkPolicy.enabled: true
  nodeSelector: {}
  openshift: false
  podAnnotations: {}
  podAntiAffinity: preferred
  podDisruptionBudget.enabled: true
  podLabels: {}
  priorityClassName: ""
  rebalancing: ""
  resources.limits.cpu: ""
  resources.limits.memory: 768Mi
  resources.requests.cpu: 100m
  resources.requests.memory: ""
  service.annotations: {}
  serviceAccount.annotations: {}
  storage.className: ""
  storage.size: 1Gi
  terminationGracePeriodSeconds: 300
  tolerations: []
  topics: []
  topologySpread: true
described:
  podAnnotations: {}
  podLabels: {}
mayBeEmpty:
- image.registry
- listeners.client.peers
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
