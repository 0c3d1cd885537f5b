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
  ipFamilies: []
  ipFamilyPolicy: ""
  leavingBrokers: 0
  listeners.client.peers:
  - podSelector: {}
  logConfiguration: ""
  logLevel: INFO
  metrics.enabled: true
  metrics.image.digest: ""
  metrics.image.pullPolicy: IfNotPresent
  metrics.image.registry: quay.io
  metrics.image.repository: strimzi/kafka
  metrics.image.tag: "1.2.0-kafka-4.3.1"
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
  service.name: ""
  serviceAccount.annotations: {}
  serviceMesh: none
  supportPodAnnotations: {}
  supportPodLabels: {}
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
  zookeeper.storage.attributesClassName: ""
  zookeeper.storage.className: ""
  zookeeper.storage.size: 10Gi
  zookeeper.tolerations: []
described:
  podAnnotations: {}
  podLabels: {}
digest: v45939e2834fe
mayBeEmpty:
- config
- image.registry
- listeners.client.peers
- metrics.image.registry
- networkPolicy.egress.apiServer
- nodeSelector
- zookeeper.image.registry
openIfPublished:
- listeners.client.peers
otherCharts:
  atTop: "advertisedListeners allowEveryoneIfNoAclFound allowPlaintextListener annotations apiVersions architecture args auth authorizerClassName autoCreateTopicsEnable automountServiceAccountToken broker brokerRackAssignment brokerRackAssignmentApiVersion brokerRackAwareness brokers cluster clusterId command config configurationOverrides containerPorts containerSecurityContext controller cp-control-center cp-kafka cp-kafka-connect cp-kafka-rest cp-ksql-server cp-schema-registry cp-zookeeper customEnv customLivenessProbe customReadinessProbe customStartupProbe defaultInitContainers defaultReplicationFactor deleteTopicEnable diagnosticMode dnsConfig dnsPolicy enableServiceLinks existingConfigmap existingKraftSecret existingLog4j2ConfigMap existingLog4jConfigMap existingSecretConfig externalAccess externalZookeeper extraArgs extraConfig extraConfigYaml extraContainerPorts extraDeploy extraEnv extraEnvVars extraEnvVarsCM extraEnvVarsSecret extraInit extraInitContainers extraManifests extraVolumeMounts extraVolumes heapOptions heapOpts hostAliases hostIPC hostNetwork image imageTag initContainers interBrokerListenerName interBrokerProtocolVersion jmx kafkaConfig kraft kraftVersion kubeVersion lifecycleHooks listenerSecurityProtocolMap listeners livenessProbe log4j log4j2 logFlushIntervalMessages logFlushIntervalMs logPersistence logRetentionBytes logRetentionCheckIntervalMs logRetentionHours logSegmentBytes logging loglevel logsDirs maxMessageBytes metrics minBrokerId minId minReadySeconds nameOverride namespaceOverride native networkPolicy nodeAffinityPreset nodeIdOffset nodeport numIoThreads numNetworkThreads numPartitions numRecoveryThreadsPerDataDir offsetsTopicReplicationFactor overrideConfiguration pdb persistence podAffinityPreset podAntiAffinityPreset podDisruptionBudget podManagementPolicy podSecurityContext prometheus provisioning rbac readinessProbe replicaCount replicas resources resourcesPreset revisionHistoryLimit rollingUpdatePartition runtime runtimeClassName sasl schedulerName secretConfig securityContext selectorLabels service serviceAccount serviceBindings sidecars singleBroker socketReceiveBufferBytes socketRequestMaxBytes socketSendBufferBytes startupProbe storage storageClass superUsers tls topologySpreadConstraints transactionStateLogMinIsr transactionStateLogReplicationFactor updateStrategy usePasswordFiles volumePermissions zookeeper zookeeperChrootPath zookeeperConnectionTimeoutMs"
  fixed:
    client.port: 9092
    client.protocol: PLAINTEXT
    config.auto.create.topics.enable: true
    config.delete.topic.enable: true
    controller.enabled: false
    externalAccess.enabled: false
    kraft: false
    storage.persistent: false
    tls.enabled: false
    zookeeper: true
    zookeeper.replicaCount: 3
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
  - hint: "Set replicaCount to the number of all pods that store records"
    keys: "(broker|cluster[.]brokers)[.]replicaCount|(replicas|brokers)"
  - accepted: "=replicaCount"
    keys: "(controller|cluster[.]controllers)[.]replicaCount"
    when: "controller.enabled=false"
  - accepted: "=controller.replicaCount"
    keys: "(controller|cluster[.]controllers)[.]replicaCount"
    when: "controller.enabled=true"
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
    hint: "The roles of the pods are fixed. Remove it, or change the Java description and generate the chart again"
    keys: "controller[.]controllerOnly"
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
  - hint: "Set zookeeper.storage.size to VALUE"
    keys: "zookeeper[.]persistence[.]size|cp-zookeeper[.]persistence[.]dataDirSize"
  - hint: "Set zookeeper.storage.className to VALUE"
    keys: "zookeeper[.](persistence[.]storageClass|storageClass|storage[.]storageClass|storage[.]storageClassName)"
  - hint: "This chart runs no ZooKeeper servers. Remove it. To keep the records of a running cluster, see the takeover guide of kafka-k8s"
    keys: "(zookeeper|cp-zookeeper|externalZookeeper|zookeeperChrootPath|zookeeperConnectionTimeoutMs)|(auth|sasl|tls)[.]zookeeper"
    when: "zookeeper=false"
  - hint: "The chart sets the ids and the quorum. Remove it. To keep the records of a running cluster, see the takeover guide of kafka-k8s"
    keys: "(clusterId|existingKraftSecret|kraftVersion|minId|minBrokerId|nodeIdOffset)|kraft([.][^.]+)?|(broker|controller)[.](minId|quorumBootstrapServers)"
  - accepted: "=storage.persistent"
    keys: "(|broker[.]|controller[.]|singleBroker[.]|cluster[.]brokers[.]|cluster[.]controllers[.])persistence[.]enabled"
  - hint: "Remove it. These pods stored only metadata, so do not use their sizes for the brokers"
    keys: "(controller|cluster[.]controllers)[.](persistence[.]size|persistence[.]storageClass|heapOpts|resourcesPreset)"
    when: "records=brokers"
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
  - hint: "Set heap to the size after -Xmx, such as 4Gi for 4g, and resources.limits.memory to at least twice that size"
    keys: "(|broker[.]|controller[.])heapOpts|heapOptions"
  - accepted: none
    hint: "For the pods that store records, set resources.requests.cpu and resources.limits.memory"
    keys: "(|broker[.]|controller[.])resourcesPreset"
  - hint: "The chart sets only CPU and memory. Remove it"
    keys: "(|controller[.])resources[.](requests|limits)[.]ephemeral-storage"
  - hint: "Remove it. These pods stored only metadata, so do not use their sizes for the brokers"
    keys: "(controller|cluster[.]controllers)[.]resources"
    when: "records=brokers"
  - hint: "For the pods that store records, use resources at the top level"
    keys: "(broker|controller|singleBroker|cluster[.]brokers|cluster[.]controllers)[.]resources"
  - hint: "Move it to the top level, where the values of the pods that store records are"
    keys: "(broker|controller)[.](affinity|nodeSelector|tolerations|podLabels|podAnnotations|terminationGracePeriodSeconds)"
  - hint: "Use priorityClassName at the top level"
    keys: "(broker|controller)[.]priorityClassName"
  - accepted: soft
    keys: "(|broker[.]|controller[.])podAntiAffinityPreset"
    when: "podAntiAffinity=preferred"
  - accepted: hard
    keys: "(|broker[.]|controller[.])podAntiAffinityPreset"
    when: "podAntiAffinity=required"
  - hint: "Set podAntiAffinity to required instead of hard, or to preferred instead of soft"
    keys: "(|broker[.]|controller[.])podAntiAffinityPreset"
  - hint: "Set zookeeper.podAntiAffinity to required instead of hard, or to preferred instead of soft"
    keys: "zookeeper[.]podAntiAffinityPreset"
  - hint: "For the pods that store records, use nodeSelector, or affinity as in a pod spec"
    keys: "(|broker[.]|controller[.])(podAffinityPreset|nodeAffinityPreset)"
  - hint: "To spread the brokers over zones, set topologySpread to true"
    keys: "(|broker[.]|controller[.])topologySpreadConstraints"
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
  - accepted: "=tls.enabled"
    keys: "tls[.]enabled"
  - hint: "is a text or a list, but this chart expects a map, and sets the listeners itself. Remove it"
    keys: "listeners$"
  - hint: "The chart sets the listeners, their ports and their addresses. Remove it"
    keys: "listeners[.](client|controller|interbroker|interBroker|external)[.](protocol|name|containerPort|port|sslClientAuth)|listeners[.](advertisedListeners|extraListeners|overrideListeners|securityProtocolMap)|(advertisedListeners|listenerSecurityProtocolMap|interBrokerListenerName|containerPorts)|service[.](port|ports|internalPort|externalPort)"
  - hint: "The Java description chooses TLS, logins and ACLs. Remove it, or generate the chart again, with TLS or with ChartSwitch.TLS"
    keys: "(auth|sasl|tls)([.][^.]+)?|(superUsers|allowEveryoneIfNoAclFound|authorizerClassName)"
  - accepted: "=externalAccess.enabled"
    keys: "(externalAccess|nodeport)[.]enabled"
  - accepted: "false"
    keys: "(externalAccess|defaultInitContainers)[.]autoDiscovery[.]enabled|externalAccess[.]controller[.]forceExpose"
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
  - accepted: "false"
    keys: "metrics[.](kafka|serviceMonitor|prometheusRule)[.]enabled"
  - hint: "Remove it. If the pods export metrics, add your own PodMonitor to extraObjects"
    keys: "metrics[.]serviceMonitor"
  - hint: "Add your own PrometheusRule to extraObjects"
    keys: "metrics[.]prometheusRule[.]groups"
  - hint: "Remove it, because the chart needs its own image of the exporter. For a mirror, use metrics.image.registry"
    keys: "metrics[.]jmx[.]image|prometheus[.]jmx[.](image|imageTag)"
  - hint: "Set metrics.image.pullPolicy to VALUE"
    keys: "metrics[.]image[.]imagePullPolicy"
  - accepted: "false"
    keys: "(cp-schema-registry|cp-kafka-rest|cp-kafka-connect|cp-ksql-server|cp-control-center)[.]enabled"
  - hint: "Remove it, and install that program with another chart"
    keys: "(cp-schema-registry|cp-kafka-rest|cp-kafka-connect|cp-ksql-server|cp-control-center)"
  - hint: "Move its keys to the top level, where the values of the brokers are"
    keys: cp-kafka
  - accepted: "false"
    keys: "(diagnosticMode|serviceBindings|brokerRackAwareness)[.]enabled"
  - hint: "Remove it. The Java description chooses the racks. Without racks, one zone can hold all replicas of a partition"
    keys: "(brokerRackAwareness|brokerRackAssignment|brokerRackAssignmentApiVersion)"
  - hint: "The chart has its own init containers. Remove it"
    keys: "defaultInitContainers([.][^.]+)?"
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
types:
  affinity: map
  commonAnnotations: texts
  commonLabels: texts
  config: map
  env: texts
  envFromSecrets: {}
  extraObjects: {}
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
  ipFamilies: {}
  leavingBrokers: integer
  logLevel:
  - TRACE
  - DEBUG
  - INFO
  - WARN
  - ERROR
  metrics.enabled: flag
  metrics.image.pullPolicy:
  - IfNotPresent
  - Always
  - Never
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
  podAnnotations: texts
  podAntiAffinity:
  - required
  - preferred
  - none
  podDisruptionBudget.enabled: flag
  podLabels: texts
  rebalancing: bytes
  replicaCount: integer
  resources.limits.memory: bytes
  resources.memory: bytes
  resources.requests.memory: bytes
  service.annotations: texts
  serviceAccount.annotations: texts
  serviceMesh:
  - none
  - istio-ambient
  - istio-sidecar
  - linkerd
  supportPodAnnotations: texts
  supportPodLabels: texts
  terminationGracePeriodSeconds: integer
  tolerations:
    tolerationSeconds: integer
  topics:
    config: map
    deleted: flag
    diskShare: integer
    partitions: integer
    replicationFactor: integer
  topologySpread: flag
  zookeeper.affinity: map
  zookeeper.image.pullPolicy:
  - IfNotPresent
  - Always
  - Never
  zookeeper.nodeSelector: texts
  zookeeper.podAntiAffinity:
  - required
  - preferred
  - none
  zookeeper.resources.limits.memory: bytes
  zookeeper.resources.memory: bytes
  zookeeper.resources.requests.memory: bytes
  zookeeper.storage.size: bytes
  zookeeper.tolerations:
    tolerationSeconds: integer
