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
  controller.affinity: {}
  controller.nodeSelector: {}
  controller.podAntiAffinity: preferred
  controller.resources.limits.cpu: ""
  controller.resources.limits.memory: 1Gi
  controller.resources.requests.cpu: 500m
  controller.resources.requests.memory: ""
  controller.storage.className: ""
  controller.storage.size: 10Gi
  controller.tolerations: []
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
  leavingBrokers: 0
  listeners.client.peers:
  - podSelector: {}
  listeners.office.firstNodePort: 30010
  listeners.office.host: nodes.example.com
  listeners.office.peers: []
  listeners.partners.domain: partners.example.com
  listeners.partners.peers: []
  listeners.public.annotations: {}
  listeners.public.domain: kafka.example.com
  listeners.public.peers:
  - ipBlock:
      cidr: "203.0.113.0/24"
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
  replicaCount: 3
  resources.limits.cpu: ""
  resources.limits.memory: 2Gi
  resources.requests.cpu: "1"
  resources.requests.memory: ""
  service.annotations: {}
  serviceAccount.annotations: {}
  storage.className: ""
  storage.size: 50Gi
  superUsers: []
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
- listeners.public.peers
openIfPublished:
- listeners.client.peers
- listeners.office.peers
- listeners.partners.peers
renamed:
  controller.resources.cpu:
  - controller.resources.requests.cpu
  controller.resources.cpuLimit:
  - controller.resources.limits.cpu
  controller.resources.memory:
  - controller.resources.limits.memory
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
