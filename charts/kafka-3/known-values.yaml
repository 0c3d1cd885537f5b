# The templates read the defaults from this file, because Helm hides values.yaml from them.
# To change a value, use -f or --set.
defaults:
  acceptedChanges: []
  affinity: {}
  clusterDomain: cluster.local
  clusterId: ""
  commonAnnotations: {}
  commonLabels: {}
  companions.kafbatUi.enabled: false
  companions.kafbatUi.image.digest: ""
  companions.kafbatUi.image.pullPolicy: IfNotPresent
  companions.kafbatUi.image.registry: ghcr.io
  companions.kafbatUi.image.repository: kafbat/kafka-ui
  companions.kafbatUi.image.tag: v1.5.0
  companions.kafbatUi.loginSecret: ""
  companions.kafbatUi.peers: []
  companions.kafkaExporter.enabled: false
  companions.kafkaExporter.image.digest: ""
  companions.kafkaExporter.image.pullPolicy: IfNotPresent
  companions.kafkaExporter.image.registry: docker.io
  companions.kafkaExporter.image.repository: danielqsj/kafka-exporter
  companions.kafkaExporter.image.tag: v1.9.0
  config: {}
  controller.affinity: {}
  controller.enabled: false
  controller.extraVolumeMounts: []
  controller.extraVolumes: []
  controller.initContainers: []
  controller.jvmOptions: []
  controller.nodeSelector: {}
  controller.podAntiAffinity: preferred
  controller.replicaCount: 3
  controller.resources.limits.cpu: ""
  controller.resources.limits.ephemeral-storage: ""
  controller.resources.limits.memory: 768Mi
  controller.resources.requests.cpu: 100m
  controller.resources.requests.ephemeral-storage: ""
  controller.resources.requests.memory: ""
  controller.sidecars: []
  controller.storage.attributesClassName: ""
  controller.storage.className: ""
  controller.storage.size: 1Gi
  controller.tolerations: []
  env: {}
  envFromSecrets: []
  externalAccess.acceptOpen: false
  externalAccess.addresses: []
  externalAccess.allocateLoadBalancerNodePorts: true
  externalAccess.annotations: {}
  externalAccess.bootstrapAnnotations: {}
  externalAccess.bootstrapHost: ""
  externalAccess.brokerAnnotations: []
  externalAccess.brokerHost: ""
  externalAccess.domain: ""
  externalAccess.enabled: false
  externalAccess.externalTrafficPolicy: Local
  externalAccess.firstNodePort: 30010
  externalAccess.host: ""
  externalAccess.labels: {}
  externalAccess.loadBalancerClass: ""
  externalAccess.peers: []
  externalAccess.port: 9094
  externalAccess.protocol: ""
  externalAccess.type: LoadBalancer
  extraObjects: []
  extraVolumeMounts: []
  extraVolumes: []
  finalizedVersion: ""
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
  image.tag: 3.9.2
  imagePullSecrets: []
  initContainers: []
  ipFamilies: []
  ipFamilyPolicy: ""
  jvmOptions: []
  leavingBrokers: 0
  listeners.client.acceptOpen: false
  listeners.client.peers:
  - podSelector: {}
  listeners.client.port: 9092
  listeners.client.protocol: ""
  logConfiguration: ""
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
  networkPolicy.egress.apiServer:
  - ports:
    - port: 443
      protocol: TCP
    - port: 6443
      protocol: TCP
    - port: 8443
      protocol: TCP
  networkPolicy.egress.destinations: []
  networkPolicy.egress.dns: []
  networkPolicy.egress.enabled: false
  networkPolicy.enabled: true
  nodeSelector: {}
  openshift: false
  plainUsers.existingSecret: ""
  plainUsers.names: []
  podAnnotations: {}
  podAntiAffinity: preferred
  podDisruptionBudget.enabled: true
  podLabels: {}
  podSecurityContext.fsGroup: 1000
  podSecurityContext.runAsGroup: 1000
  podSecurityContext.runAsUser: 1000
  priorityClassName: ""
  rack.enabled: false
  rack.image.digest: ""
  rack.image.pullPolicy: IfNotPresent
  rack.image.registry: docker.io
  rack.image.repository: alpine/kubectl
  rack.image.tag: 1.34.1
  rebalancing: ""
  replicaCount: 3
  resources.limits.cpu: ""
  resources.limits.ephemeral-storage: ""
  resources.limits.memory: 768Mi
  resources.requests.cpu: 100m
  resources.requests.ephemeral-storage: ""
  resources.requests.memory: ""
  service.annotations: {}
  service.name: ""
  serviceAccount.annotations: {}
  serviceAccount.create: true
  serviceAccount.name: ""
  serviceMesh: none
  sidecars: []
  storage.attributesClassName: ""
  storage.className: ""
  storage.persistent: true
  storage.size: 1Gi
  strictSpread: false
  superUsers: []
  supportPodAnnotations: {}
  supportPodLabels: {}
  terminationGracePeriodSeconds: 300
  tls.enabled: false
  tls.existingSecret: ""
  tls.generated: false
  tls.issuer: ""
  tls.issuerKind: Issuer
  tls.subject: ""
  tolerations: []
  topics: []
  topologySpread: true
  users: []
  voters: 0
described:
  podAnnotations: {}
  podLabels: {}
digest: veab21bf0932e
mayBeEmpty:
- companions.kafbatUi.image.registry
- companions.kafkaExporter.image.registry
- image.registry
- listeners.client.peers
- metrics.image.registry
- networkPolicy.egress.apiServer
- rack.image.registry
openIfPublished:
- listeners.client.peers
otherCharts:
  atTop: "advertisedListeners allowEveryoneIfNoAclFound allowPlaintextListener annotations apiVersions architecture args auth authorizerClassName autoCreateTopicsEnable automountServiceAccountToken broker brokerRackAssignment brokerRackAssignmentApiVersion brokerRackAwareness brokers cluster clusterId command config configurationOverrides containerPorts containerSecurityContext controller cp-control-center cp-kafka cp-kafka-connect cp-kafka-rest cp-ksql-server cp-schema-registry cp-zookeeper customEnv customLivenessProbe customReadinessProbe customStartupProbe defaultInitContainers defaultReplicationFactor deleteTopicEnable diagnosticMode dnsConfig dnsPolicy enableServiceLinks existingConfigmap existingKraftSecret existingLog4j2ConfigMap existingLog4jConfigMap existingSecretConfig externalAccess externalZookeeper extraArgs extraConfig extraConfigYaml extraContainerPorts extraDeploy extraEnv extraEnvVars extraEnvVarsCM extraEnvVarsSecret extraInit extraInitContainers extraManifests extraVolumeMounts extraVolumes heapOptions heapOpts hostAliases hostIPC hostNetwork image imageTag initContainers interBrokerListenerName interBrokerProtocolVersion jmx kafkaConfig kraft kraftVersion kubeVersion lifecycleHooks listenerSecurityProtocolMap listeners livenessProbe log4j log4j2 logFlushIntervalMessages logFlushIntervalMs logPersistence logRetentionBytes logRetentionCheckIntervalMs logRetentionHours logSegmentBytes logging loglevel logsDirs maxMessageBytes metrics minBrokerId minId minReadySeconds nameOverride namespaceOverride native networkPolicy nodeAffinityPreset nodeIdOffset nodeport numIoThreads numNetworkThreads numPartitions numRecoveryThreadsPerDataDir offsetsTopicReplicationFactor overrideConfiguration pdb persistence podAffinityPreset podAntiAffinityPreset podDisruptionBudget podManagementPolicy podSecurityContext prometheus provisioning rbac readinessProbe replicaCount replicas resources resourcesPreset revisionHistoryLimit rollingUpdatePartition runtime runtimeClassName sasl schedulerName secretConfig securityContext selectorLabels service serviceAccount serviceBindings sidecars singleBroker socketReceiveBufferBytes socketRequestMaxBytes socketSendBufferBytes startupProbe storage storageClass superUsers tls topologySpreadConstraints transactionStateLogMinIsr transactionStateLogReplicationFactor updateStrategy usePasswordFiles volumePermissions zookeeper zookeeperChrootPath zookeeperConnectionTimeoutMs"
  fixed:
    client.port: 9092
    config.auto.create.topics.enable: true
    config.delete.topic.enable: true
    kraft: true
    zookeeper: false
  inConfig: "autoCreateTopicsEnabled broker common controller deleteTopicEnabled logRetentionHours logSegmentBytes numPartitions singleBroker"
  rows:
  - accepted: "=replicaCount"
    keys: "(replicaCount|replicas|brokers)"
  - accepted: "=replicaCount"
    keys: "(broker|cluster[.]brokers)[.]replicaCount"
    when: "controller.enabled=true"
  - accepted: "=replicaCount"
    keys: "broker[.]replicaCount"
    when: "kraft=false"
  - accepted: "0"
    keys: "(broker|cluster[.]brokers)[.]replicaCount"
    when: "controller.enabled=false"
  - hint: "Set replicaCount to the number of all pods that store records. For brokers that are not controllers, set controller.enabled to true"
    keys: "(broker|cluster[.]brokers)[.]replicaCount"
  - hint: "Set replicaCount to the number of all pods that store records"
    keys: "(broker|cluster[.]brokers)[.]replicaCount|(replicas|brokers)"
  - accepted: "=replicaCount"
    keys: "(controller|cluster[.]controllers)[.]replicaCount"
    when: "controller.enabled=false"
  - accepted: "=controller.replicaCount"
    keys: "(controller|cluster[.]controllers)[.]replicaCount"
    when: "controller.enabled=true"
  - hint: "For controllers that also store records, use replicaCount. For dedicated controllers, set controller.enabled to true, and use controller.replicaCount"
    keys: "cluster[.]controllers[.]replicaCount"
  - hint: "The number of controllers is fixed. For the number of pods that store records, use replicaCount"
    keys: "(controller|cluster[.]controllers)[.]replicaCount"
  - accepted: single-broker
    keys: architecture
    when: "replicaCount=1"
  - hint: "Remove it, and set replicaCount to the number of brokers"
    keys: architecture
  - hint: "The number of pods is fixed. Remove it, or change the Java description and generate the chart again"
    keys: "(replicaCount|replicas|brokers|architecture)|(broker|controller|cluster[.]brokers|cluster[.]controllers)[.]replicaCount"
  - accepted: "=controller.enabled"
    hint: "For dedicated controllers, set controller.enabled to true. Otherwise, the brokers are also the controllers"
    keys: "controller[.]controllerOnly"
  - accepted: "=controller.enabled"
    hint: "The roles of the pods are fixed. Remove it, or change the Java description and generate the chart again"
    keys: "controller[.]controllerOnly"
  - hint: "Remove it. For dedicated controllers, set controller.enabled to true"
    keys: "kraft[.]processRoles"
  - accepted: "false"
    keys: "(broker|controller)[.]autoscaling[.](hpa|vpa)[.]enabled"
  - hint: "Remove it, because an autoscaler would stop brokers without moving their records"
    keys: "(broker|controller)[.]autoscaling"
  - accepted: "=kraft"
    hint: "This chart runs no ZooKeeper servers. Remove it. To keep the records of a running cluster, see the takeover guide of kafka-k8s"
    keys: "kraft[.]enabled"
    when: "zookeeper=false"
  - accepted: "=kraft"
    hint: "The Java description chooses between KRaft and ZooKeeper, and has chosen differently. Remove it"
    keys: "kraft[.]enabled"
  - accepted: "=zookeeper"
    keys: "(zookeeper|cp-zookeeper)[.]enabled"
  - accepted: "false"
    keys: "externalZookeeper[.]enabled|(broker|controller)[.]zookeeperMigrationMode"
  - accepted: "=zookeeper.replicaCount"
    keys: "zookeeper[.]replicaCount|cp-zookeeper[.]servers"
  - hint: "This chart runs no ZooKeeper servers. Remove it. To keep the records of a running cluster, see the takeover guide of kafka-k8s"
    keys: "(zookeeper|cp-zookeeper|externalZookeeper|zookeeperChrootPath|zookeeperConnectionTimeoutMs)|(auth|sasl|tls)[.]zookeeper"
    when: "zookeeper=false"
  - hint: "Set clusterId to VALUE. The ID alone does not keep the records of a running cluster. For that, see the takeover guide of kafka-k8s"
    keys: "kraft[.]clusterId"
  - hint: "Remove it. To keep the cluster ID, copy the ID from the Secret to clusterId"
    keys: "existingKraftSecret|kraft[.](existingSecret|existingClusterIdSecret)"
  - hint: "The chart sets the ids and the quorum. Remove it. To keep the records of a running cluster, see the takeover guide of kafka-k8s"
    keys: "(clusterId|existingKraftSecret|kraftVersion|minId|minBrokerId|nodeIdOffset)|kraft([.][^.]+)?|(broker|controller)[.](minId|quorumBootstrapServers)"
  - accepted: "=storage.persistent"
    hint: "Remove it. Only if these pods stored your records, set storage.persistent to VALUE, which applies to all pods"
    keys: "(broker|controller|cluster[.]brokers|cluster[.]controllers)[.]persistence[.]enabled"
  - accepted: "=storage.persistent"
    hint: "Set storage.persistent to VALUE"
    keys: "(|singleBroker[.])persistence[.]enabled"
  - accepted: "=storage.persistent"
    keys: "(|broker[.]|controller[.]|singleBroker[.]|cluster[.]brokers[.]|cluster[.]controllers[.])persistence[.]enabled"
  - hint: "These pods stored only metadata. Set controller.storage.size to VALUE"
    keys: "(controller|cluster[.]controllers)[.]persistence[.]size"
    when: "records=brokers"
  - hint: "These pods stored only metadata. Set controller.storage.className to VALUE"
    keys: "(controller|cluster[.]controllers)[.]persistence[.]storageClass"
    when: "records=brokers"
  - hint: "Remove it. These pods stored only metadata, so do not use their sizes for the brokers"
    keys: "(controller|cluster[.]controllers)[.](persistence[.]size|persistence[.]storageClass|heapOpts|resourcesPreset)"
    when: "records=brokers"
  - hint: "Both your controllers and your brokers stored records. Set storage.size to the larger of their two sizes, which are 8Gi by default"
    keys: "(broker|controller)[.]persistence[.]size"
    when: "records=both"
  - hint: "If these pods stored your records, as Bitnami's do by default, set storage.size to VALUE. Only dedicated controllers use controller.storage.size"
    keys: "(controller|cluster[.]controllers)[.]persistence[.]size"
  - hint: "If these pods stored your records, as Bitnami's do by default, set storage.className to VALUE. Only dedicated controllers use controller.storage.className"
    keys: "(controller|cluster[.]controllers)[.]persistence[.]storageClass"
  - hint: "Set controller.storage.className to VALUE"
    keys: "controller[.](storageClass|storage[.]storageClass|storage[.]storageClassName)"
  - hint: "Set storage.size to VALUE"
    keys: "(|broker[.]|controller[.]|singleBroker[.]|cluster[.]brokers[.]|cluster[.]controllers[.])persistence[.]size"
  - hint: "Set storage.className to VALUE"
    keys: "(|broker[.]|controller[.]|singleBroker[.]|cluster[.]brokers[.]|cluster[.]controllers[.])persistence[.]storageClass|storageClass|storage[.](storageClass|storageClassName)"
  - accepted: "[\"readwriteonce\"]"
    keys: "(|broker[.]|controller[.]|singleBroker[.]|cluster[.]brokers[.]|cluster[.]controllers[.])persistence[.]accessModes"
  - hint: "Remove it. To keep the records of a running cluster, see the takeover guide of kafka-k8s"
    keys: "(|broker[.]|controller[.])persistence[.](existingClaim|mountPath|dataDir)|logsDirs"
  - accepted: "false"
    keys: "(|broker[.]|controller[.])logPersistence[.]enabled|(|defaultInitContainers[.])volumePermissions[.]enabled"
  - hint: "The chart chooses where Kafka writes its log. Remove it"
    keys: "(|broker[.]|controller[.])logPersistence"
  - hint: "The chart chooses the owner of its volumes. Remove it"
    keys: "(|defaultInitContainers[.])volumePermissions"
  - accepted: "=config.auto.create.topics.enable"
    hint: "Add auto.create.topics.enable: VALUE to config"
    keys: "(autoCreateTopicsEnable|kafkaConfig[.]autoCreateTopicsEnable|config[.]autoCreateTopicsEnabled)"
  - accepted: "=config.delete.topic.enable"
    hint: "Add delete.topic.enable: VALUE to config"
    keys: "(deleteTopicEnable|config[.]deleteTopicEnabled)"
  - hint: "Add num.partitions: VALUE to config"
    keys: "(|kafkaConfig[.]|config[.])numPartitions"
  - hint: "Add log.retention.hours: VALUE to config"
    keys: "(|kafkaConfig[.]|config[.])logRetentionHours"
  - hint: "Add log.segment.bytes: VALUE to config"
    keys: "(|config[.])logSegmentBytes"
  - hint: "Add default.replication.factor: VALUE to config"
    keys: "(|kafkaConfig[.])defaultReplicationFactor"
  - hint: "Add offsets.topic.replication.factor: VALUE to config"
    keys: "(|kafkaConfig[.])offsetsTopicReplicationFactor"
  - hint: "Add transaction.state.log.replication.factor: VALUE to config"
    keys: "(|kafkaConfig[.])transactionStateLogReplicationFactor"
  - hint: "Add transaction.state.log.min.isr: VALUE to config"
    keys: "(|kafkaConfig[.])transactionStateLogMinIsr"
  - hint: "Add min.insync.replicas: VALUE to config"
    keys: "cluster[.]minInSyncReplicas"
  - hint: "Add log.retention.bytes: VALUE to config"
    keys: logRetentionBytes
  - hint: "Add log.retention.check.interval.ms: VALUE to config"
    keys: logRetentionCheckIntervalMs
  - hint: "Add log.flush.interval.messages: VALUE to config"
    keys: logFlushIntervalMessages
  - hint: "Add log.flush.interval.ms: VALUE to config"
    keys: logFlushIntervalMs
  - hint: "Add message.max.bytes: VALUE to config"
    keys: maxMessageBytes
  - hint: "Add num.io.threads: VALUE to config"
    keys: numIoThreads
  - hint: "Add num.network.threads: VALUE to config"
    keys: numNetworkThreads
  - hint: "Add num.recovery.threads.per.data.dir: VALUE to config"
    keys: numRecoveryThreadsPerDataDir
  - hint: "Add socket.receive.buffer.bytes: VALUE to config"
    keys: socketReceiveBufferBytes
  - hint: "Add socket.request.max.bytes: VALUE to config"
    keys: socketRequestMaxBytes
  - hint: "Add socket.send.buffer.bytes: VALUE to config"
    keys: socketSendBufferBytes
  - hint: "is a text, but this chart expects a map, such as {num.partitions: 6}. Write each setting as an entry of config"
    keys: "config$"
  - hint: "Move the settings to config, which is a map such as {num.partitions: 6}. Leave out listeners and node ids, because the chart sets them"
    keys: "(|broker[.]|controller[.])(extraConfig|extraConfigYaml|overrideConfiguration|existingConfigmap)|(broker|controller)[.]config|configurationOverrides|kafkaConfig[.]extraConfig|config[.](common|singleBroker|controller|broker)"
  - hint: "Name a Secret in envFromSecrets, and refer to its entries in config with a config provider"
    keys: "(|broker[.]|controller[.])(secretConfig|existingSecretConfig)"
  - hint: "Set logLevel to VALUE"
    keys: "(loglevel|logging[.]level)"
  - accepted: "true"
    keys: "logging[.]consoleOnly"
  - accepted: "false"
    keys: "image[.]debug"
  - hint: "Put the text of your file into logConfiguration. To change only the level, use logLevel"
    keys: "(log4j|log4j2|existingLog4jConfigMap|existingLog4j2ConfigMap|logging([.][^.]+)?)"
  - hint: "The chart writes the configuration of the log. Remove it, and use logLevel"
    keys: "image[.]debug"
  - accepted: "*"
    keys: "provisioning[.](enabled|waitForKafka)"
  - hint: "Move the list to topics. Its entries can keep name, partitions, replicationFactor and config"
    keys: "provisioning[.]topics"
  - hint: "Set partitions and replicationFactor in each entry of topics"
    keys: "provisioning[.](numPartitions|replicationFactor)"
  - hint: "The chart configures the Job that creates topics. Remove it"
    keys: "provisioning([.][^.]+)?"
  - hint: "is a text, but this chart expects a map. Remove it, because the chart needs its own image. For a mirror, use image.registry"
    keys: "image$"
  - hint: "Remove it. To choose a tag of this chart's image, use image.tag"
    keys: imageTag
  - hint: "Set image.pullPolicy to VALUE"
    keys: "image[.]imagePullPolicy"
  - hint: "Move the list to imagePullSecrets"
    keys: "image[.]pullSecrets"
  - accepted: jvm
    keys: runtime
  - hint: "Use fullnameOverride, which is the whole name of the cluster. To keep the address of the clients, set service.name"
    keys: nameOverride
  - hint: "Use fullnameOverride, which is the whole name of the cluster"
    keys: nameOverride
  - hint: "Remove it, and choose the namespace with helm --namespace"
    keys: namespaceOverride
  - hint: "If these pods stored your records, as Bitnami's do by default, set heap to the size after -Xmx, such as 4Gi for 4g, and resources.limits.memory to at least twice that size. The heap of dedicated controllers follows from controller.resources"
    keys: "controller[.]heapOpts"
  - hint: "Set heap to the size after -Xmx, such as 4Gi for 4g, and resources.limits.memory to at least twice that size"
    keys: "(|broker[.]|controller[.])heapOpts|heapOptions"
  - accepted: none
    hint: "For the pods that store records, set resources.requests.cpu and resources.limits.memory"
    keys: "(|broker[.]|controller[.])resourcesPreset"
  - hint: "For the pods that store records, use extraVolumes at the top level"
    keys: "(broker|controller)[.]extraVolumes"
  - hint: "For the pods that store records, use extraVolumeMounts at the top level"
    keys: "(broker|controller)[.]extraVolumeMounts"
  - hint: "For the pods that store records, use initContainers at the top level"
    keys: "(broker|controller)[.]initContainers|extraInitContainers"
  - hint: "For the pods that store records, use sidecars at the top level"
    keys: "(broker|controller)[.]sidecars"
  - hint: "The chart sets only CPU and memory. Remove it"
    keys: "(|controller[.])resources[.](requests|limits)[.]ephemeral-storage"
  - hint: "These pods stored only metadata. Use controller.resources"
    keys: "cluster[.]controllers[.]resources"
    when: "records=brokers"
  - hint: "Remove it. These pods stored only metadata, so do not use their sizes for the brokers"
    keys: "(controller|cluster[.]controllers)[.]resources"
    when: "records=brokers"
  - hint: "If these pods stored your records, use resources. Only dedicated controllers use controller.resources"
    keys: "cluster[.]controllers[.]resources"
  - hint: "For the pods that store records, use resources at the top level"
    keys: "(broker|controller|singleBroker|cluster[.]brokers|cluster[.]controllers)[.]resources"
  - hint: "Move it to the top level, where the values of the pods that store records are"
    keys: "(broker|controller)[.](affinity|nodeSelector|tolerations|podLabels|podAnnotations|terminationGracePeriodSeconds)"
  - hint: "Use priorityClassName at the top level"
    keys: "(broker|controller)[.]priorityClassName"
  - hint: "For the pods that store records, set podAntiAffinity to required or preferred. Only dedicated controllers use controller.podAntiAffinity"
    keys: "controller[.]podAntiAffinityPreset"
  - accepted: soft
    keys: "(|broker[.]|controller[.])podAntiAffinityPreset"
    when: "podAntiAffinity=preferred"
  - accepted: hard
    keys: "(|broker[.]|controller[.])podAntiAffinityPreset"
    when: "podAntiAffinity=required"
  - hint: "Set podAntiAffinity to required instead of hard, or to preferred instead of soft"
    keys: "(|broker[.]|controller[.])podAntiAffinityPreset"
  - hint: "For the pods that store records, use nodeSelector, or affinity as in a pod spec"
    keys: "(|broker[.]|controller[.])(podAffinityPreset|nodeAffinityPreset)"
  - hint: "For whenUnsatisfiable: DoNotSchedule over zones, set strictSpread to true. For ScheduleAnyway, set topologySpread to true"
    keys: "(|broker[.]|controller[.])topologySpreadConstraints"
  - hint: "To spread the brokers over zones, set topologySpread to true"
    keys: "(|broker[.]|controller[.])topologySpreadConstraints"
  - hint: "Use env, which is a map such as {TZ: Etc/UTC}. Move settings of Kafka to config, and the options in KAFKA_OPTS to jvmOptions"
    keys: "(|broker[.]|controller[.])extraEnvVars|(extraEnv|customEnv)"
  - hint: "Use env, which is a map such as {TZ: Etc/UTC}. Move variables that are settings of Kafka to config"
    keys: "(|broker[.]|controller[.])extraEnvVars|(extraEnv|customEnv)"
  - hint: "Copy the variables to env, or name a Secret in envFromSecrets"
    keys: "(|broker[.]|controller[.])extraEnvVarsCM"
  - hint: "Add the name to the list envFromSecrets"
    keys: "(|broker[.]|controller[.])extraEnvVarsSecret"
  - accepted: "true"
    keys: "(|broker[.]|controller[.])(podSecurityContext|containerSecurityContext)[.]enabled"
  - accepted: "true"
    keys: "podSecurityContext[.]runAsNonRoot"
  - accepted: runtimedefault
    keys: "podSecurityContext[.]seccompProfile[.]type"
  - hint: "Set podSecurityContext.runAsUser to VALUE"
    keys: "(broker|controller)[.]podSecurityContext[.]runAsUser|(|broker[.]|controller[.])containerSecurityContext[.]runAsUser|securityContext[.]runAsUser"
  - hint: "Set podSecurityContext.runAsGroup to VALUE"
    keys: "(broker|controller)[.]podSecurityContext[.]runAsGroup|(|broker[.]|controller[.])containerSecurityContext[.]runAsGroup|securityContext[.]runAsGroup"
  - hint: "Set podSecurityContext.fsGroup to VALUE"
    keys: "(broker|controller)[.]podSecurityContext[.]fsGroup|securityContext[.]fsGroup"
  - hint: "Remove it. Only the IDs in podSecurityContext can change. On OpenShift, set openshift to true"
    keys: "(|broker[.]|controller[.])(podSecurityContext|containerSecurityContext)|securityContext|podSecurityContext[.](fsGroupChangePolicy|runAsNonRoot|seLinuxOptions|seccompProfile|supplementalGroups|sysctls)"
  - hint: "The security context is fixed. Remove it. On OpenShift, set openshift to true"
    keys: "(|broker[.]|controller[.])(podSecurityContext|containerSecurityContext)|securityContext"
  - hint: "The chart has its own probes. Remove it"
    keys: "(|broker[.]|controller[.])(livenessProbe|readinessProbe|startupProbe|customLivenessProbe|customReadinessProbe|customStartupProbe)"
  - accepted: parallel
    keys: "(|broker[.]|controller[.])podManagementPolicy"
  - accepted: rollingupdate
    keys: "(|broker[.]|controller[.])updateStrategy"
  - accepted: "false"
    keys: "(|broker[.]|controller[.]|serviceAccount[.])automountServiceAccountToken|(|broker[.]|controller[.])(enableServiceLinks|hostIPC|hostNetwork)"
  - accepted: "true"
    keys: "serviceAccount[.]create"
  - accepted: "*"
    keys: "rbac[.]create"
  - hint: "The chart creates its own ServiceAccounts. Remove it. For a cloud role, use serviceAccount.annotations"
    keys: "serviceAccount[.](create|name)"
  - accepted: "=podDisruptionBudget.enabled"
    hint: "Set podDisruptionBudget.enabled to VALUE"
    keys: "(|broker[.]|controller[.])pdb[.](create|enabled)"
  - accepted: "1"
    keys: "(pdb|broker[.]pdb|controller[.]pdb|podDisruptionBudget)[.]maxUnavailable"
  - hint: "The chart's PodDisruptionBudgets let one pod of each kind be down. Remove it"
    keys: "(pdb|broker[.]pdb|controller[.]pdb|podDisruptionBudget)[.](minAvailable|maxUnavailable)"
  - hint: "Move the objects to extraObjects. The chart does not evaluate templates there, so replace each template by its result"
    keys: "(extraDeploy|extraManifests)"
  - hint: "Use commonAnnotations"
    keys: annotations
  - accepted: "=client.protocol"
    keys: "(listeners[.]client[.]protocol|auth[.]clientProtocol)"
  - accepted: plaintext
    keys: "(listeners[.]client[.]protocol|auth[.]clientProtocol)"
    when: "tls.enabled=false"
  - accepted: "sasl_ssl,sasl_tls"
    keys: "(listeners[.]client[.]protocol|auth[.]clientProtocol)"
    when: "tls.enabled=true"
  - hint: "Set tls.enabled to true, and listeners.client.protocol to SASL_PLAINTEXT for sasl, SASL_SSL for sasl_tls, SSL for mtls, or PLAINTEXT. List your clients in users"
    keys: "auth[.]clientProtocol"
  - hint: "is VALUE, but tls.enabled chooses the protocol: PLAINTEXT if false, and SASL_SSL with SCRAM-SHA-512 if true. Remove it. To keep logins or encryption, set tls.enabled to true, and list your clients in users"
    keys: "(listeners[.]client[.]protocol|auth[.]clientProtocol)"
  - hint: "is VALUE, but the Java description chooses the protocols. Remove it. The chart's values.yaml names the protocol of each listener"
    keys: "(listeners[.]client[.]protocol|auth[.]clientProtocol)"
  - accepted: plaintext
    keys: "listeners[.](controller|interbroker)[.]protocol|auth[.](controller|interBroker)Protocol"
    when: "tls.enabled=false"
  - accepted: "false"
    keys: "auth[.](client|interBroker|controller|external)[.]enabled"
    when: "tls.enabled=false"
  - accepted: "true"
    keys: allowPlaintextListener
  - accepted: client
    keys: "listeners[.]client[.]name"
  - accepted: "=client.port"
    keys: "listeners[.]client[.](containerPort|port)|(containerPorts|service[.]ports)[.]client|service[.]port"
  - accepted: "=listeners.client.port"
    hint: "Set listeners.client.port to VALUE"
    keys: "listeners[.]client[.]containerPort|(containerPorts|service[.]ports)[.]client|service[.]port"
  - accepted: "=tls.enabled"
    keys: "tls[.]enabled"
  - hint: "If clients outside Kubernetes connect, set externalAccess.protocol to VALUE. Otherwise, remove it"
    keys: "listeners[.]external[.]protocol"
  - hint: "Remove it. For client certificates, set tls.enabled to true, and listeners.client.protocol or externalAccess.protocol to SSL"
    keys: "listeners[.](client|external)[.]sslClientAuth|tls[.](clientAuth|sslClientAuth)"
  - hint: "The chart sets the listeners and their addresses. Remove it. For clients outside Kubernetes, use externalAccess.enabled"
    keys: "listeners[.]external[.](protocol|name|containerPort|sslClientAuth)|(advertisedListeners|listeners[.]advertisedListeners|auth[.]externalClientProtocol)"
  - hint: "is a text or a list, but this chart expects a map, and sets the listeners itself. Remove it"
    keys: "listeners$"
  - hint: "The chart sets the listeners, their ports and their addresses. Remove it"
    keys: "listeners[.](client|controller|interbroker|interBroker|external)[.](protocol|name|containerPort|port|sslClientAuth)|listeners[.](advertisedListeners|extraListeners|overrideListeners|securityProtocolMap)|(advertisedListeners|listenerSecurityProtocolMap|interBrokerListenerName|containerPorts)|service[.](port|ports|internalPort|externalPort)"
  - hint: "Remove it. With tls.enabled, users log in with SCRAM-SHA-512. For clients that need PLAIN, use plainUsers"
    keys: "sasl[.]enabledMechanisms|auth[.](saslMechanisms|sasl[.]mechanisms)"
  - hint: "Remove it, set tls.enabled to true, and list logins in users. For logins without TLS, set listeners.client.protocol to SASL_PLAINTEXT. For PLAIN, use plainUsers. Passwords are in Secrets, not in values"
    keys: "(sasl[.]client|auth[.]jaas|auth[.]sasl[.]jaas)|auth[.](clientUser|clientPassword|externalUser|externalPassword|existingSecret|client)|sasl[.]existingSecret"
  - hint: "Remove it, set tls.enabled to true, and list logins in users. Passwords are in Secrets, not in values"
    keys: "(sasl[.]client|auth[.]jaas|auth[.]sasl[.]jaas)|auth[.](clientUser|clientPassword|externalUser|externalPassword|existingSecret|client)|sasl[.]existingSecret"
  - hint: "is a text, but this chart expects a list. Write each name as an entry of superUsers, without the \"User:\" prefix"
    keys: "superUsers$"
  - hint: "If tls.enabled is true, ACLs are on. Remove it, and give each entry of users its rights"
    keys: "(allowEveryoneIfNoAclFound|authorizerClassName)"
  - hint: "Set tls.issuer to VALUE"
    keys: "tls[.](certManager[.]issuerRef[.]name|autoGenerated[.]certManager[.]existingIssuer)"
  - hint: "Set tls.issuerKind to VALUE"
    keys: "tls[.](certManager[.]issuerRef[.]kind|autoGenerated[.]certManager[.]existingIssuerKind)"
  - hint: "Remove it. Set tls.generated to true, or name a cert-manager issuer in tls.issuer, or a Secret in tls.existingSecret. That Secret needs the PEM files tls.crt, tls.key and ca.crt, not JKS"
    keys: "auth[.]tls|tls[.](type|source|autoGenerated|certManager|certFilename|keyFilename|caFilename|customAltNames|pemChainIncluded|jksKeystoreKey|jksTruststoreKey|jksTruststoreSecret|keyPassword|keystorePassword|truststorePassword|passwordsSecret|passwordsSecretKeystoreKey|passwordsSecretTruststoreKey|passwordsSecretPemPasswordKey)"
  - hint: "Remove it. To keep logins, set tls.enabled to true. Pods then log in with certificates, and users log in with SCRAM-SHA-512"
    keys: "(auth|sasl)([.][^.]+)?|tls[.](clientAuth|sslClientAuth|endpointIdentificationAlgorithm|zookeeper)"
  - hint: "The Java description chooses TLS, logins and ACLs. Remove it, or generate the chart again, with TLS or with ChartSwitch.TLS"
    keys: "(auth|sasl|tls)([.][^.]+)?|(superUsers|allowEveryoneIfNoAclFound|authorizerClassName)"
  - accepted: "=externalAccess.enabled"
    keys: "(externalAccess|nodeport)[.]enabled"
  - accepted: "false"
    keys: "(externalAccess|defaultInitContainers)[.]autoDiscovery[.]enabled|externalAccess[.]controller[.]forceExpose"
  - accepted: "=externalAccess.type"
    hint: "Set externalAccess.type to LoadBalancer or NodePort. For Services of your own, set it to Addresses"
    keys: "externalAccess[.](|broker[.]|controller[.])service[.]type"
  - accepted: "=externalAccess.port"
    hint: "Set externalAccess.port to VALUE"
    keys: "externalAccess[.](|broker[.]|controller[.])service[.](port|ports)"
  - hint: "Use externalAccess.annotations, which is one map for all load balancers"
    keys: "externalAccess[.](|broker[.]|controller[.])service[.](annotations|loadBalancerAnnotations)"
  - hint: "List the ranges in externalAccess.peers, such as [{ipBlock: {cidr: 10.0.0.0/8}}]"
    keys: "externalAccess[.](|broker[.]|controller[.])service[.]loadBalancerSourceRanges"
  - hint: "Set externalAccess.type to NodePort, and use externalAccess.host and externalAccess.firstNodePort. The brokers get consecutive ports"
    keys: "externalAccess[.](|broker[.]|controller[.])service[.]nodePorts|nodeport([.][^.]+)?"
  - accepted: "false"
    hint: "For node ports, set externalAccess.host to a name that leads to the nodes, or leave it empty for the address of each node. For load balancers, use externalAccess.domain"
    keys: "externalAccess[.](|broker[.]|controller[.])service[.](domain|useHostIPs)"
  - hint: "Brokers advertise names in externalAccess.domain. For fixed addresses, create the Services yourself, set externalAccess.type to Addresses, and use externalAccess.addresses"
    keys: "externalAccess[.](|broker[.]|controller[.])service[.](loadBalancerIPs|loadBalancerNames|externalIPs)|(externalAccess|defaultInitContainers)[.]autoDiscovery"
  - hint: "Remove it. For clients outside Kubernetes, use externalAccess.enabled and the values next to it"
    keys: "externalAccess[.](service|broker|controller)|service[.](nodePorts|loadBalancerIP|loadBalancerClass|loadBalancerSourceRanges|externalTrafficPolicy|allocateLoadBalancerNodePorts)"
  - hint: "The Java description chooses the access from outside. Remove it, or generate the chart again, with a listener or with ChartSwitch.EXTERNAL_ACCESS"
    keys: "(externalAccess|nodeport)([.][^.]+)?|service[.](nodePorts|loadBalancerIP|loadBalancerClass|loadBalancerSourceRanges|externalTrafficPolicy|allocateLoadBalancerNodePorts)"
  - accepted: "true"
    keys: "service[.]headless[.]publishNotReadyAddresses"
  - accepted: none
    keys: "service[.]sessionAffinity"
  - hint: "Use commonLabels"
    keys: "service[.]labels"
  - accepted: "true"
    hint: "Remove it, and set networkPolicy.egress.enabled to true"
    keys: "networkPolicy[.]allowExternalEgress"
    when: "networkPolicy.egress.enabled=false"
  - accepted: "false"
    hint: "Remove it, or set networkPolicy.egress.enabled to false"
    keys: "networkPolicy[.]allowExternalEgress"
    when: "networkPolicy.egress.enabled=true"
  - hint: "Use networkPolicy.egress.destinations"
    keys: "networkPolicy[.](egressRules|extraEgress)"
  - hint: "Remove it, and list the clients that may connect in listeners.client.peers. An empty list allows all clients"
    keys: "networkPolicy[.](allowExternal|addExternalClientAccess|explicitNamespacesSelector|extraIngress|ingressNSMatchLabels|ingressNSPodMatchLabels|ingressPodMatchLabels)"
  - hint: "Remove it, and list the clients that may connect in the peers of each listener"
    keys: "networkPolicy[.](allowExternal|addExternalClientAccess|explicitNamespacesSelector|extraIngress|ingressNSMatchLabels|ingressNSPodMatchLabels|ingressPodMatchLabels|externalAccess)"
  - accepted: "=metrics.enabled"
    hint: "Set metrics.enabled to VALUE"
    keys: "(metrics|metrics[.]jmx|prometheus[.]jmx)[.]enabled"
  - accepted: "=metrics.enabled"
    hint: "The Java description chooses the metrics. Remove it, or generate the chart again with ChartSwitch.METRICS"
    keys: "(metrics|metrics[.]jmx|prometheus[.]jmx)[.]enabled"
  - accepted: "=companions.kafkaExporter.enabled"
    hint: "Set companions.kafkaExporter.enabled to VALUE"
    keys: "metrics[.]kafka[.]enabled"
  - accepted: "=metrics.podMonitor.enabled"
    hint: "Set metrics.podMonitor.enabled to VALUE. Prometheus then finds the pods with a PodMonitor"
    keys: "metrics[.](serviceMonitor|podMonitor)[.]enabled"
  - accepted: "false"
    keys: "metrics[.](kafka|serviceMonitor|prometheusRule)[.]enabled"
  - hint: "Use metrics.labels"
    keys: "metrics[.](serviceMonitor[.]labels|serviceMonitor[.]selector|prometheusRule[.]labels)"
  - hint: "Remove it. The objects for Prometheus are in the release's namespace, and metrics.podMonitor.enabled creates a PodMonitor"
    keys: "metrics[.]serviceMonitor([.][^.]+)?|metrics[.]prometheusRule[.]namespace"
  - hint: "Remove it. If the pods export metrics, add your own PodMonitor to extraObjects"
    keys: "metrics[.]serviceMonitor"
  - hint: "Add your own PrometheusRule to extraObjects"
    keys: "metrics[.]prometheusRule[.]groups"
  - hint: "Name the ConfigMap in metrics.existingConfigMap. The chart's values.yaml says what the ConfigMap must contain"
    keys: "metrics[.]jmx[.]existingConfigmap"
  - hint: "The chart has its own rules for the exporter. To replace the rules, use metrics.existingConfigMap"
    keys: "metrics[.]jmx[.](config|extraRules|whitelistObjectNames)"
  - hint: "Remove it, because the chart needs its own image of the exporter. For a mirror, use metrics.image.registry"
    keys: "metrics[.]jmx[.]image|prometheus[.]jmx[.](image|imageTag)"
  - hint: "Set metrics.image.pullPolicy to VALUE"
    keys: "metrics[.]image[.]imagePullPolicy"
  - hint: "Remove it. For the exporter of consumer lag, use companions.kafkaExporter"
    keys: "metrics[.]kafka([.][^.]+)?|metrics[.](extraArgs|containerPort)"
  - accepted: "false"
    keys: "(cp-schema-registry|cp-kafka-rest|cp-kafka-connect|cp-ksql-server|cp-control-center)[.]enabled"
  - hint: "Remove it, and install that program with another chart"
    keys: "(cp-schema-registry|cp-kafka-rest|cp-kafka-connect|cp-ksql-server|cp-control-center)"
  - hint: "Move its keys to the top level, where the values of the brokers are"
    keys: cp-kafka
  - accepted: "false"
    keys: "(diagnosticMode|serviceBindings|brokerRackAwareness)[.]enabled"
  - hint: "Without racks, one zone can hold all replicas of a partition. To keep racks, remove it, and set rack.enabled to true"
    keys: "(brokerRackAwareness|brokerRackAssignment|brokerRackAssignmentApiVersion)"
  - hint: "Remove it. The Java description chooses the racks. Without racks, one zone can hold all replicas of a partition"
    keys: "(brokerRackAwareness|brokerRackAssignment|brokerRackAssignmentApiVersion)"
  - hint: "The chart has its own init containers. Remove it"
    keys: "defaultInitContainers([.][^.]+)?"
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
  - companions.kafbatUi.image.pullPolicy
  - rack.image.pullPolicy
  networkPolicy.clientPeers:
  - listeners.client.peers
  resources.cpu:
  - resources.requests.cpu
  resources.cpuLimit:
  - resources.limits.cpu
  resources.memory:
  - resources.limits.memory
types:
  affinity: map
  commonAnnotations: texts
  commonLabels: texts
  companions.kafbatUi.enabled: flag
  companions.kafbatUi.image.pullPolicy:
  - IfNotPresent
  - Always
  - Never
  companions.kafkaExporter.enabled: flag
  companions.kafkaExporter.image.pullPolicy:
  - IfNotPresent
  - Always
  - Never
  config: map
  controller.affinity: map
  controller.enabled: flag
  controller.extraVolumeMounts:
    readOnly: flag
  controller.extraVolumes:
    configMap: map
    emptyDir: map
    persistentVolumeClaim: map
    secret: map
  controller.initContainers:
    args: {}
    command: {}
    env:
      valueFrom: map
    envFrom:
      secretRef: map
    ports:
      containerPort: integer
    resources: map
    volumeMounts:
      readOnly: flag
  controller.jvmOptions: {}
  controller.nodeSelector: texts
  controller.podAntiAffinity:
  - required
  - preferred
  - none
  controller.replicaCount: integer
  controller.resources.limits.ephemeral-storage: bytes
  controller.resources.limits.memory: bytes
  controller.resources.memory: bytes
  controller.resources.requests.ephemeral-storage: bytes
  controller.resources.requests.memory: bytes
  controller.sidecars:
    args: {}
    command: {}
    env:
      valueFrom: map
    envFrom:
      secretRef: map
    ports:
      containerPort: integer
    resources: map
    volumeMounts:
      readOnly: flag
  controller.storage.size: bytes
  controller.tolerations:
    tolerationSeconds: integer
  env: texts
  envFromSecrets: {}
  externalAccess.acceptOpen: flag
  externalAccess.addresses: {}
  externalAccess.allocateLoadBalancerNodePorts: flag
  externalAccess.annotations: texts
  externalAccess.bootstrapAnnotations: texts
  externalAccess.brokerAnnotations: {}
  externalAccess.enabled: flag
  externalAccess.externalTrafficPolicy:
  - Local
  - Cluster
  externalAccess.firstNodePort: integer
  externalAccess.labels: texts
  externalAccess.port: integer
  externalAccess.protocol:
  - ""
  - SSL
  - SASL_PLAINTEXT
  - SASL_SSL
  externalAccess.type:
  - LoadBalancer
  - NodePort
  - Addresses
  extraObjects: {}
  extraVolumeMounts:
    readOnly: flag
  extraVolumes:
    configMap: map
    emptyDir: map
    persistentVolumeClaim: map
    secret: map
  global.imagePullSecrets: {}
  heap: bytes
  image.pullPolicy:
  - IfNotPresent
  - Always
  - Never
  imagePullPolicy:
  - IfNotPresent
  - Always
  - Never
  imagePullSecrets: {}
  initContainers:
    args: {}
    command: {}
    env:
      valueFrom: map
    envFrom:
      secretRef: map
    ports:
      containerPort: integer
    resources: map
    volumeMounts:
      readOnly: flag
  ipFamilies: {}
  jvmOptions: {}
  leavingBrokers: integer
  listeners.client.acceptOpen: flag
  listeners.client.port: integer
  listeners.client.protocol:
  - ""
  - SASL_PLAINTEXT
  - SSL
  - PLAINTEXT
  - SASL_SSL
  logLevel:
  - TRACE
  - DEBUG
  - INFO
  - WARN
  - ERROR
  metrics.dashboard.enabled: flag
  metrics.enabled: flag
  metrics.image.pullPolicy:
  - IfNotPresent
  - Always
  - Never
  metrics.labels: texts
  metrics.podMonitor.enabled: flag
  metrics.prometheusRule.enabled: flag
  networkPolicy.egress.apiServer:
    ports:
      port: integer
  networkPolicy.egress.destinations:
    ports:
      port: integer
  networkPolicy.egress.enabled: flag
  networkPolicy.enabled: flag
  nodeSelector: texts
  openshift: flag
  plainUsers.names: {}
  podAnnotations: texts
  podAntiAffinity:
  - required
  - preferred
  - none
  podDisruptionBudget.enabled: flag
  podLabels: texts
  podSecurityContext.fsGroup: integer
  podSecurityContext.runAsGroup: integer
  podSecurityContext.runAsUser: integer
  rack.enabled: flag
  rack.image.pullPolicy:
  - IfNotPresent
  - Always
  - Never
  rebalancing: bytes
  replicaCount: integer
  resources.limits.ephemeral-storage: bytes
  resources.limits.memory: bytes
  resources.memory: bytes
  resources.requests.ephemeral-storage: bytes
  resources.requests.memory: bytes
  service.annotations: texts
  serviceAccount.annotations: texts
  serviceAccount.create: flag
  serviceMesh:
  - none
  - istio-ambient
  - istio-sidecar
  - linkerd
  sidecars:
    args: {}
    command: {}
    env:
      valueFrom: map
    envFrom:
      secretRef: map
    ports:
      containerPort: integer
    resources: map
    volumeMounts:
      readOnly: flag
  storage.persistent: flag
  storage.size: bytes
  strictSpread: flag
  superUsers: {}
  supportPodAnnotations: texts
  supportPodLabels: texts
  terminationGracePeriodSeconds: integer
  tls.enabled: flag
  tls.generated: flag
  tls.issuerKind:
  - Issuer
  - ClusterIssuer
  tolerations:
    tolerationSeconds: integer
  topics:
    config: map
    deleted: flag
    diskShare: integer
    partitions: integer
    replicationFactor: integer
  topologySpread: flag
  users:
    consumes: {}
    describes: {}
    external: flag
    fullAccess: flag
    groups: {}
    owns: {}
    produces: {}
    quota: map
    transactionalIds: {}
  voters: integer
