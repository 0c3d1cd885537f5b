# The sections of docs/reference/chart-values.md, with an example for each value.
Name and brokers:
  fullnameOverride: orders
  clusterId: MkU3OEVBNTcwNTJENDM2Qk
  replicaCount: 5
  voters: 3
  leavingBrokers: 2
  rebalancing: 50Mi
  finalizedVersion: 4.1.1
Switches of the ready-made chart:
  controller.enabled: true
  storage.persistent: false
  tls.enabled: true
  tls.issuer: kafka-ca
  tls.issuerKind: ClusterIssuer
  tls.generated: true
  tls.existingSecret: kafka-certificates
  tls.subject: CN=kafka
  users: [{name: shop, produces: [orders], consumes: [payments-*]}]
  listeners.NAME.protocol: SASL_PLAINTEXT
  listeners.NAME.acceptOpen: true
  listeners.NAME.port: 29092
  serviceAccount.create: false
  serviceAccount.name: kafka
  plainUsers.names: [old-shop]
  plainUsers.existingSecret: plain-passwords
  rack.enabled: true
  strictSpread: true
  jvmOptions: ["-XX:MaxDirectMemorySize=512m"]
  extraVolumes: [{name: plugins, configMap: {name: plugins}}]
  extraVolumeMounts: [{name: plugins, mountPath: /opt/plugins}]
  initContainers: [{name: wait, image: "busybox:1.37", command: [sleep, "5"], resources: {limits: {memory: 32Mi}}}]
  sidecars: [{name: agent, image: "registry.example.com/agent:1.2", resources: {limits: {memory: 128Mi}}}]
  resources.requests.ephemeral-storage: 300Mi
  resources.limits.ephemeral-storage: 2Gi
  podSecurityContext.runAsUser: 1001
  podSecurityContext.runAsGroup: 1001
  podSecurityContext.fsGroup: 1001
  externalAccess.enabled: true
  externalAccess.protocol: SSL
  externalAccess.type: NodePort
  externalAccess.acceptOpen: true
  externalAccess.port: 19094
  externalAccess.peers: [{ipBlock: {cidr: 203.0.113.0/24}}]
  externalAccess.domain: kafka.example.com
  externalAccess.annotations: {networking.gke.io/load-balancer-type: Internal}
  externalAccess.bootstrapAnnotations: {metallb.io/loadBalancerIPs: 192.0.2.200}
  externalAccess.brokerAnnotations: [{example.com/ip: 192.0.2.10}, {example.com/ip: 192.0.2.11}, {example.com/ip: 192.0.2.12}]
  externalAccess.brokerHost: kafka-{id}
  externalAccess.bootstrapHost: kafka
  externalAccess.labels: {example.com/pool: kafka}
  externalAccess.loadBalancerClass: service.k8s.aws/nlb
  externalAccess.externalTrafficPolicy: Cluster
  externalAccess.allocateLoadBalancerNodePorts: false
  externalAccess.host: 192.0.2.21
  externalAccess.firstNodePort: 30020
  externalAccess.addresses: ["192.0.2.70:9094", "192.0.2.71:9094", "192.0.2.72:9094"]
  metrics.existingConfigMap: kafka-jmx
Kafka:
  config: {log.retention.ms: 259200000, num.partitions: 6}
  logLevel: WARN
  logFormat: JSON
  logConfiguration: ""
  topics: [{name: orders, partitions: 12, config: {retention.ms: 604800000}}]
  env: {TZ: Etc/UTC}
  envFromSecrets: [kafka-plugin]
Images:
  image.registry: registry.example.com/mirror
  image.repository: team/kafka
  image.tag: 4.3.1-debug
  image.digest: sha256:5b1f4f0c8a3f6a8f0b7f3a7a2fbb1e0c1d2e3f405162738495a6b7c8d9e0f1a2
  image.pullPolicy: Always
  imagePullSecrets: [{name: registry}]
CPU, memory and disks:
  resources.requests.cpu: 500m
  resources.requests.memory: ""
  resources.limits.memory: 8Gi
  resources.limits.cpu: "4"
  heap: 4Gi
  storage.className: fast
  storage.attributesClassName: iops-6000
  storage.size: 250Gi
  storageClass.create: false
Where pods run:
  podAntiAffinity: required
  topologySpread: false
  affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: In, values: [ssd]}]}]}}}
  nodeSelector: {disk: ssd}
  tolerations: [{key: dedicated, operator: Equal, value: kafka, effect: NoSchedule}]
  priorityClassName: kafka
  openshift: true
Updates and node drains:
  terminationGracePeriodSeconds: 600
  podDisruptionBudget.enabled: false
Clients:
  clusterDomain: cluster.example
  ipFamilyPolicy: PreferDualStack
  ipFamilies: [IPv6]
  serviceMesh: istio-ambient
  service.name: kafka
  service.annotations: {example.com/team: shop}
  listeners.NAME.peers: [{podSelector: {}}, {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}}]
  listeners.NAME.domain: kafka.example.com
  listeners.NAME.annotations: {example.com/internal: "true"}
  listeners.NAME.host: nodes.example.com
  listeners.NAME.firstNodePort: 30010
  networkPolicy.enabled: false
  networkPolicy.egress.enabled: true
  networkPolicy.egress.dns: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}}]
  networkPolicy.egress.apiServer: [{to: [{ipBlock: {cidr: 10.0.0.0/28}}], ports: [{port: 6443}]}]
  networkPolicy.egress.destinations: [{to: [{ipBlock: {cidr: 10.20.0.0/16}}], ports: [{port: 443}]}]
Encryption and users:
  certificates.issuer: kafka-ca
  certificates.secret: kafka-tls
  superUsers: [CN=ops]
Metrics and companions:
  metrics.enabled: false
  metrics.podMonitor.enabled: false
  metrics.prometheusRule.enabled: false
  metrics.dashboard.enabled: false
  metrics.labels: {release: prometheus}
  companions.NAME.enabled: false
  companions.NAME.loginSecret: kafka-ui-login
  companions.NAME.peers: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ingress-nginx}}}]
Labels, annotations and other objects:
  commonLabels: {team: shop}
  commonAnnotations: {example.com/contact: shop}
  podLabels: {costs: "42"}
  podAnnotations: {example.com/scan: "false"}
  supportPodLabels: {admission.datadoghq.com/enabled: "false"}
  supportPodAnnotations: {vault.hashicorp.com/agent-inject: "false"}
  serviceAccount.annotations: {example.com/role: kafka}
  extraObjects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: dashboards}}]
All charts of an umbrella chart:
  global.imageRegistry: registry.example.com
  global.imagePullSecrets: [{name: registry}]
  global.storageClass: fast
  global.defaultStorageClass: standard
