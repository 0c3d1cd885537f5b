# These defaults are for a laptop or a test, not for production. For production, start with values-production.yaml.
# Most people set only the values of the first block. README.md explains them in full, and has an example for each switch.
# yaml-language-server: $schema=values.schema.json
replicaCount: 3               # Number of brokers.
resources:                    # CPU and memory of each broker.
  requests:                   # Resources that Kubernetes reserves for each pod.
    cpu: 100m                 # CPU request of each pod, in cores or millicores.
    memory: ""                # Memory request.
    ephemeral-storage: ""     # Space on the node's disk to reserve for logs and emptyDir volumes.
  limits:                     # Maximum resources that each pod may use.
    memory: 768Mi             # Memory limit.
    cpu: ""                   # CPU limit.
    ephemeral-storage: ""     # Limit for that space.
storage:                      # PersistentVolumeClaims of the brokers.
  className: ""               # StorageClass of new PersistentVolumeClaims.
  attributesClassName: ""     # VolumeAttributesClass of the PersistentVolumeClaims, which sets properties such as IOPS.
  size: 1Gi                   # Size of new PersistentVolumeClaims.
  persistent: true            # Whether to store data in PersistentVolumeClaims.
config: {}                    # Kafka 3.9.2 settings for brokers and controllers, as in server.properties.
#  log.retention.hours: 72
topics: []                    # Topics that a Job creates and updates.
#  - {name: orders, partitions: 6, config: {cleanup.policy: compact}}
users: []                     # Users that a Job creates, each with ACLs and a Secret.
#  - {name: shop, produces: [orders], consumes: [orders]}
tls:                          # TLS, logins and ACLs.
  enabled: false              # Whether to turn on TLS, logins and ACLs.
  issuer: ""                  # Name of the cert-manager issuer that signs the certificate of the pods.
  issuerKind: Issuer          # Issuer, which must be in the release's namespace, or ClusterIssuer.
  generated: false            # Whether a Job creates a private CA and the certificate, which a CronJob renews.
  existingSecret: ""          # Existing Secret with tls.key (PKCS#8, not encrypted), tls.crt and ca.crt, to use instead of cert-manager.
  subject: ""                 # Subject of the certificate in existingSecret, such as CN=kafka.
service:                      # The bootstrap Service, which clients connect to first.
  name: ""                    # Name of the Service, so that clients can keep their address.
  annotations: {}             # Annotations of the bootstrap Service.

# Name of the cluster, and prefix of all object names. Leave empty to use the release name, followed
# by the subchart name in an umbrella chart. Do not change it on a running cluster, because a
# different name creates a new, empty cluster.
fullnameOverride: ""

# Kafka's cluster ID. Empty derives the ID from the namespace and the cluster's name. To use volumes
# that you restore in another namespace, set the cluster.id from their meta.properties. You cannot
# change the ID of a running cluster.
clusterId: ""

# Number of brokers that are also KRaft controllers: 1, 3 or 5. The other pods are plain brokers,
# which you can add and remove. 0 means all brokers, or three if replicaCount is 4. The number of
# controllers can never change, so to grow a release that was installed with three brokers, set voters
# to 3. Not for use with controller.enabled.
voters: 0

# Number of brokers to remove, counted from the last one. Set it together with rebalancing, and a Job
# moves their replicas to the other brokers. When the Job is complete, reduce replicaCount and set
# leavingBrokers back to 0.
leavingBrokers: 0

# Enables a Job that spreads replicas evenly over the brokers, and changes the replicationFactor of
# topics. The value limits the bytes per second that each broker sends or receives for this, for
# example 50Mi. Leave empty to keep replicas where they are.
rebalancing: ""

# Image of Kafka.
image:
  # Host of the image registry or of your mirror. It can include a path.
  registry: docker.io
  # Image repository. The image must contain the same directories and scripts as the default image,
  # and use the same user. If the repository begins with a host, the registry value is ignored.
  repository: apache/kafka
  # Image tag. The chart refuses the tag latest. To stay on an older Kafka 3.x version, set the tag to
  # that version. For a newer Kafka, use a newer chart.
  tag: 3.9.2
  # Image digest. If you set it, the tag is ignored.
  digest: ""
  # Image pull policy: IfNotPresent, Always or Never.
  pullPolicy: IfNotPresent

# Kafka version up to which a Job raises metadata.version and the other features, such as 3.9.2. Only
# the first two numbers count. Set it after all pods run that version. You cannot undo this, and
# cannot downgrade Kafka afterwards, not even with helm rollback. Leave empty to keep the features as
# they are.
finalizedVersion: ""

# Existing Secrets with registry credentials, in the format of a pod spec, such as [{name: registry}].
imagePullSecrets: []

# Log level of Kafka: TRACE, DEBUG, INFO, WARN or ERROR.
logLevel: INFO

# Your own log4j.properties for brokers and controllers, as text. It replaces the chart's file, so
# leave logLevel unchanged. To read it from a file, use --set-file.
logConfiguration: ""

# Size of the Java heap. It must be at most half of the memory limit. Leave empty to derive it from
# the memory limit.
heap: ""

# Whether to spread brokers evenly over zones, if the nodes have zone labels.
topologySpread: true

# Affinity of broker pods, as in a pod spec. If you set nodeAffinity, podAffinity or podAntiAffinity,
# it replaces that part of the chart's affinity. To remove a part, set it to {}.
affinity: {}

# Whether to keep broker pods on separate nodes. With required, a pod stays Pending if no node is
# free. With preferred, pods share a node only if necessary. With none, pods can always share a node.
podAntiAffinity: preferred

# Labels that nodes must have to run broker pods. To remove a default label, set it to null.
nodeSelector: {}

# Taints that broker pods tolerate, as in a pod spec. Your list replaces the default.
tolerations: []

# Time in seconds for a broker to stop. The broker waits up to 180 seconds for other replicas to be in
# sync, then shuts down. If Kubernetes kills the broker before it has finished, the next start takes
# longer, because the broker must recover its logs. If you change this value to less than 210, the
# chart adds 180 seconds for the wait, and uses at least 210.
terminationGracePeriodSeconds: 300

# Additional environment variables of the brokers, such as TZ: Etc/UTC. For secrets, use
# envFromSecrets.
env: {}

# Names of existing Secrets. All their entries become environment variables of the brokers.
envFromSecrets: []

# Dedicated KRaft controllers. They store only metadata. For the pods that store records, use the
# values above.
controller:
  # Whether to run the KRaft controllers in their own pods. Use this for production. If false, the
  # first brokers are also the controllers, see voters. You cannot change this value after the
  # installation.
  enabled: false
  # Number of dedicated controllers: 1, 3 or 5. You cannot change this value after the installation.
  replicaCount: "3"
  # CPU and memory of each controller.
  resources:
    # Resources that Kubernetes reserves for each pod.
    requests:
      # CPU request of each pod, in cores or millicores.
      cpu: 100m
      # Memory request. It must equal the limit, so leave it empty.
      memory: ""
      # Space on the node's disk to reserve for logs and emptyDir volumes.
      ephemeral-storage: ""
    # Maximum resources that each pod may use.
    limits:
      # Memory limit. By default, the Java heap uses half of it, up to 6Gi. The rest is left for the
      # page cache.
      memory: 768Mi
      # CPU limit. Leave empty to use the limit of the brokers, if they have one.
      cpu: ""
      # Limit for that space. Kubernetes evicts a pod that exceeds the limit.
      ephemeral-storage: ""
  # PersistentVolumeClaims of the controllers.
  storage:
    # StorageClass of new PersistentVolumeClaims. Leave empty for the default class. An upgrade alone
    # cannot change this value.
    className: ""
    # VolumeAttributesClass of the PersistentVolumeClaims, which sets properties such as IOPS. Before
    # Kubernetes 1.34, it requires a feature gate. An upgrade alone cannot change this value. Delete
    # the StatefulSet with --cascade=orphan, upgrade, and then run the command in the notes.
    attributesClassName: ""
    # Size of new PersistentVolumeClaims. An upgrade alone cannot change this value. To use a larger
    # size, expand the existing claims, delete the StatefulSet with --cascade=orphan, and then
    # upgrade. With Argo CD or Flux, commit the new size before you delete the StatefulSet. If Argo CD
    # tracks resources by label, turn off pruning for that sync, or Argo CD can delete the pods.
    size: 1Gi
  # Affinity of controller pods, as in a pod spec. If you set nodeAffinity, podAffinity or
  # podAntiAffinity, it replaces that part of the chart's affinity. To remove a part, set it to {}.
  affinity: {}
  # Whether to keep controller pods on separate nodes. With required, a pod stays Pending if no node
  # is free. With preferred, pods share a node only if necessary. With none, pods can always share a
  # node.
  podAntiAffinity: preferred
  # Labels that nodes must have to run controller pods. To remove a default label, set it to null.
  nodeSelector: {}
  # Taints that controller pods tolerate, as in a pod spec. Your list replaces the default.
  tolerations: []
  # JVM options and system properties of each controller, such as [-javaagent:/opt/agent/agent.jar,
  # -Dkey=value]. Probes and tools do not get them.
  jvmOptions: []
  # Additional volumes of each controller pod. Each has a name, and a configMap, secret,
  # persistentVolumeClaim, or emptyDir with a sizeLimit.
  extraVolumes: []
  # Mounts of extraVolumes in the Kafka container. Each has a name and a mountPath, and can be
  # readOnly.
  extraVolumeMounts: []
  # Additional init containers of each controller pod. Each has a name, an image with a version tag,
  # and resources.limits.memory. It can also have command, args, env, envFrom, imagePullPolicy and
  # volumeMounts. Its root file system is read-only.
  initContainers: []
  # Additional containers of each controller pod, with the fields of initContainers. They can also
  # have ports, which are open to all clients. While a sidecar does not run, its pod is not ready.
  sidecars: []

# ServiceAccount of the brokers.
serviceAccount:
  # Whether to create the ServiceAccount. If false, the brokers use the existing one in name, or else
  # the namespace's default.
  create: true
  # Name of the ServiceAccount. Empty means the name of the brokers' StatefulSet.
  name: ""
  # Annotations of the brokers' ServiceAccount, for example to assign a cloud role for remote storage.
  annotations: {}

# Name of an existing PriorityClass for all pods. Leave empty to use the Kubernetes cluster's default.
priorityClassName: ""

# IDs of all pods. The other security settings are fixed, and meet the Pod Security Standard
# restricted.
podSecurityContext:
  # User ID of all containers. On a running cluster, change it only together with fsGroup.
  runAsUser: 1000
  # Group ID of all containers.
  runAsGroup: 1000
  # Group ID that owns the volumes.
  fsGroup: 1000

# Set to true on OpenShift. OpenShift assigns the user and group ids of all pods, and rejects the
# chart's default ids.
openshift: false

# Labels of all pods, and of all objects except PersistentVolumeClaims. Pods restart when these labels
# change.
commonLabels: {}

# Annotations of all objects except pods.
commonAnnotations: {}

# Additional labels of all pods.
podLabels: {}

# Additional annotations of all pods.
podAnnotations: {}

# Labels of the pods of Jobs, companions and helm test. They override podLabels and commonLabels, for
# example to keep an injected agent out of these pods.
supportPodLabels: {}

# Annotations of the pods of Jobs, companions and helm test. They override podAnnotations, for example
# to keep an injected agent out of these pods.
supportPodAnnotations: {}

# NetworkPolicies. They work only if your network plugin enforces them.
networkPolicy:
  # Whether to create NetworkPolicies. With them, only the clients in a listener's peers can connect
  # to that listener. Metrics ports and extra container ports stay open to all.
  enabled: true
  # Connections that the pods may open. The lists have an effect only if enabled is true.
  egress:
    # Whether to create egress rules, for a namespace that denies outgoing connections. The pods can
    # then connect only to each other and to the servers in this section.
    enabled: false
    # DNS servers that the pods may ask on the ports 53 and 5353. Each entry is a namespaceSelector,
    # podSelector or ipBlock. An empty list allows all addresses.
    dns: []
    # Egress rules to the API server, only for the pods that call it. To list its addresses and port,
    # run kubectl get endpointslice kubernetes -n default. With Cilium, do not use an ipBlock. An
    # empty list allows no connection, so the Jobs then need a policy of your own.
    apiServer:
    - ports:
      - port: 443
        protocol: TCP
      - port: 6443
        protocol: TCP
      - port: 8443
        protocol: TCP
    # Further egress rules for all pods, each with numbered TCP ports, such as [{to: [{ipBlock: {cidr:
    # 10.20.0.0/16}}], ports: [{port: 443}]}].
    destinations: []

# DNS domain of the Kubernetes cluster. It is part of the addresses that brokers advertise.
clusterDomain: cluster.local

# Whether all Services have one IP family or both: SingleStack, PreferDualStack or RequireDualStack.
# Empty means SingleStack.
ipFamilyPolicy: ""

# IP families of all Services, such as [IPv6, IPv4]. An empty list uses the order of the Kubernetes
# cluster. Kubernetes cannot change the first family of a running Service.
ipFamilies: []

# Prepares the NetworkPolicies, Services and pods for a service mesh: none, istio-ambient,
# istio-sidecar or linkerd. You still add the pods to the mesh yourself. With istio-ambient and
# linkerd, the peers of one listener can reach all ports of the brokers, so use TLS or a policy of the
# mesh.
serviceMesh: none

# Listeners that clients connect to.
listeners:
  # The listener for clients inside Kubernetes.
  client:
    # Clients that may connect to port 9092, in addition to the cluster's own pods. Each entry is a
    # namespaceSelector, podSelector or ipBlock, as in a NetworkPolicy. An empty podSelector selects
    # all pods in the release's namespace. An empty list or null allows all clients.
    peers:
    - podSelector: {}
    # Protocol of the listener. Empty means SASL_SSL with tls.enabled, else PLAINTEXT. With
    # tls.enabled, also choose from SASL_PLAINTEXT (passwords without TLS), SSL (client certificates)
    # and PLAINTEXT (full access without a login).
    protocol: ""
    # Port of the listener in the pods and on the bootstrap Service. If you change it, clients are cut
    # off.
    port: 9092
    # Set to true to allow SASL_PLAINTEXT or PLAINTEXT in spite of tls.enabled. Use this only in a
    # closed network.
    acceptOpen: false

# Users with full access, regardless of ACLs. Each entry is a certificate subject, such as CN=ops, or
# the name of a SCRAM user. Leave out the "User:" prefix.
superUsers: []

# A listener for clients outside Kubernetes.
externalAccess:
  # Whether clients outside Kubernetes can connect. Without TLS, you must also set acceptOpen.
  enabled: false
  # How clients reach each broker. LoadBalancer uses domain and annotations. NodePort uses host and
  # firstNodePort. With Addresses, the chart creates no Services, and you list your own in addresses.
  type: LoadBalancer
  # Protocol of the listener. Empty means SASL_SSL with tls.enabled, else PLAINTEXT. With tls.enabled,
  # also choose from SSL (client certificates) and SASL_PLAINTEXT (passwords without TLS).
  protocol: ""
  # Set to true to allow access from outside without TLS. Without logins, anyone who reaches the port
  # can then read, write and delete all records. Use this only on a laptop or in a closed network.
  acceptOpen: false
  # Port of the listener in the pods and on the load balancers.
  port: 9094
  # Clients that may connect to this listener, in addition to the cluster's own pods. Each entry is a
  # namespaceSelector, podSelector or ipBlock, as in a NetworkPolicy. An empty podSelector selects all
  # pods in the release's namespace. An empty list or null allows all clients. Node ports may hide the
  # addresses of clients, so an ipBlock may not match.
  peers: []
  # DNS domain for external clients. Each broker advertises its pod name in this domain. If you change
  # the domain, external clients are cut off until all brokers have restarted.
  domain: ""
  # Annotations of the listener's LoadBalancer Services.
  annotations: {}
  # Annotations of only the LoadBalancer Service that clients connect to first, for example to request
  # a fixed address.
  bootstrapAnnotations: {}
  # Labels of the listener's LoadBalancer Services.
  labels: {}
  # Controller that creates the load balancers, such as service.k8s.aws/nlb. Empty uses your
  # platform's default. Kubernetes cannot change the class of a running Service.
  loadBalancerClass: ""
  # With Local, a load balancer sends connections only to the broker's node. With Cluster, every node
  # forwards connections, and hides the addresses of clients.
  externalTrafficPolicy: Local
  # Whether each load balancer also gets a node port. Set to false only if your load balancers need no
  # node ports.
  allocateLoadBalancerNodePorts: true
  # One map of annotations for each broker's LoadBalancer Service, in the order of the pods, for
  # example to request fixed addresses. All maps must have the same keys.
  brokerAnnotations: []
  # First part of each broker's host name in the domain, such as kafka-{id}. {id} stands for the
  # broker's node ID. Empty uses the name of the pod. If you change it, external clients are cut off.
  brokerHost: ""
  # With brokerHost, the first part of the host name that clients connect to first, such as kafka.
  # Empty uses the cluster's name followed by -bootstrap.
  bootstrapHost: ""
  # DNS name or IP address that leads to one or more nodes. All brokers advertise it to external
  # clients. If you change it, external clients are cut off until all brokers have restarted. If it is
  # empty, each broker advertises the internal IP address of its own node. With TLS, your own
  # certificate must then list all nodes.
  host: ""
  # Node port of the first broker. The other brokers use the following ports. If you change it, the
  # old and new port ranges must not overlap, because Kubernetes rejects ports that are still in use.
  firstNodePort: 30010
  # One host and port for each broker, in the order of the pods, such as 192.0.2.70:9094. Your proxy
  # or your own Services must forward each address to the listener's port of that pod.
  addresses: []

# Protection of the pods during node drains.
podDisruptionBudget:
  # Whether to create PodDisruptionBudgets, so that node drains evict only one pod of each kind at a
  # time.
  enabled: true

# Logins for clients that do not support SCRAM.
plainUsers:
  # Users that may log in with PLAIN on each listener with passwords. For their permissions, also list
  # each name in users or superUsers.
  names: []
  # Existing Secret with the password of each of these users, in the key with the user's name. After
  # you change the Secret, restart the brokers.
  existingSecret: ""

# The JMX exporter.
metrics:
  # Whether to export Prometheus metrics on the port named metrics.
  enabled: false
  # Image of the JMX exporter.
  image:
    # Host of the image registry or of your mirror. It can include a path.
    registry: quay.io
    # Image repository. The image must contain /bin/sh, and the exporter's agent in the same directory
    # as the default image. If the repository begins with a host, the registry value is ignored.
    repository: strimzi/kafka
    # Image tag. The chart refuses latest, because it could differ between pods.
    tag: "1.2.0-kafka-4.3.1"
    # Image digest. If you set it, the tag is ignored.
    digest: ""
    # Image pull policy: IfNotPresent, Always or Never.
    pullPolicy: IfNotPresent
  # Existing ConfigMap with your own configuration of the JMX exporter's agent, in the key
  # jmx-exporter.yaml. The file must not contain jmxUrl or hostPort. Leave empty to use the chart's
  # rules, which its alerts and its dashboard need.
  existingConfigMap: ""
  # The PodMonitor, with which Prometheus finds the pods.
  podMonitor:
    # Whether to create a PodMonitor. Needs the Prometheus operator.
    enabled: false
  # Prometheus alerts.
  prometheusRule:
    # Whether to create a PrometheusRule with alerts. Needs the Prometheus operator. Changing this
    # value restarts the brokers, because they export partition sizes for the alerts.
    enabled: false
  # The Grafana dashboard.
  dashboard:
    # Whether to create a ConfigMap with a dashboard for Grafana.
    enabled: false
  # Labels of the PodMonitor, the PrometheusRule and the dashboard ConfigMap. Prometheus and Grafana
  # select these objects by their labels.
  labels: {}

# Programs that run with the cluster.
companions:
  # Settings of kafka-exporter.
  kafkaExporter:
    # Whether to run kafka-exporter, which exports the lag of consumer groups for Prometheus.
    enabled: false
    # Image of kafka-exporter.
    image:
      # Host of the image registry or of your mirror. It can include a path.
      registry: docker.io
      # Image repository. The image must contain kafka-exporter, with the same layout as the default
      # image. If the repository begins with a host, the registry value is ignored.
      repository: danielqsj/kafka-exporter
      # Image tag. The chart refuses latest, because it could differ between pods.
      tag: v1.9.0
      # Image digest. If you set it, the tag is ignored.
      digest: ""
      # Image pull policy: IfNotPresent, Always or Never.
      pullPolicy: IfNotPresent
  # Settings of kafbat-ui.
  kafbatUi:
    # Whether to run Kafbat UI, a read-only web UI for topics, records and consumer groups. Also set
    # loginSecret.
    enabled: false
    # Existing Secret with the keys username and password. Anyone who logs in to the web UI with them
    # can read all records.
    loginSecret: ""
    # Clients that may connect to kafbat-ui. Each entry is a namespaceSelector, podSelector or
    # ipBlock, as in a NetworkPolicy. An empty list allows only kubectl port-forward.
    peers: []
    # Image of kafbat-ui.
    image:
      # Host of the image registry or of your mirror. It can include a path.
      registry: ghcr.io
      # Image repository. The image must contain kafbat-ui, with the same layout as the default image.
      # If the repository begins with a host, the registry value is ignored.
      repository: kafbat/kafka-ui
      # Image tag. The chart refuses latest, because it could differ between pods.
      tag: v1.5.0
      # Image digest. If you set it, the tag is ignored.
      digest: ""
      # Image pull policy: IfNotPresent, Always or Never.
      pullPolicy: IfNotPresent

# Racks from the zones of the nodes.
rack:
  # Whether each broker's rack is the zone of its node, so that Kafka puts the replicas of a partition
  # into different zones. A broker does not start on a node without a zone label. The chart then
  # creates a ClusterRole, with which an init container reads nodes.
  enabled: false
  # Image of the init container, with kubectl and a shell.
  image:
    # Host of the image registry or of your mirror. It can include a path.
    registry: docker.io
    # Image repository. The image must contain /bin/sh and kubectl. If the repository begins with a
    # host, the registry value is ignored.
    repository: alpine/kubectl
    # Image tag. The chart refuses latest, because it could differ between pods.
    tag: 1.34.1
    # Image digest. If you set it, the tag is ignored.
    digest: ""
    # Image pull policy: IfNotPresent, Always or Never.
    pullPolicy: IfNotPresent

# JVM options and system properties of each broker, such as [-javaagent:/opt/agent/agent.jar,
# -Dkey=value]. Probes and tools do not get them.
jvmOptions: []

# Additional volumes of each broker pod. Each has a name, and a configMap, secret,
# persistentVolumeClaim, or emptyDir with a sizeLimit.
extraVolumes: []

# Mounts of extraVolumes in the Kafka container. Each has a name and a mountPath, and can be readOnly.
extraVolumeMounts: []

# Additional init containers of each broker pod. Each has a name, an image with a version tag, and
# resources.limits.memory. It can also have command, args, env, envFrom, imagePullPolicy and
# volumeMounts. Its root file system is read-only.
initContainers: []

# Additional containers of each broker pod, with the fields of initContainers. They can also have
# ports, which are open to all clients. While a sidecar does not run, its pod is not ready.
sidecars: []

# Whether brokers and controllers must spread evenly over zones, whatever topologySpread says. A pod
# stays Pending if its zone has no room, or if no node has a zone label.
strictSpread: false

# Values shared by all charts in an umbrella chart.
global:
  # Registry for all images. It can include a path. Leave empty to use the registry of each image.
  imageRegistry: ""
  # Existing Secrets with registry credentials, in addition to imagePullSecrets. Each entry is a name,
  # or a map such as {name: registry}.
  imagePullSecrets: []
  # StorageClass of all new PersistentVolumeClaims. Overrides storage.className. An upgrade alone
  # cannot change this value.
  storageClass: ""
  # StorageClass of new PersistentVolumeClaims for which no other class is set. An upgrade alone
  # cannot change this value.
  defaultStorageClass: ""

# Additional Kubernetes objects, such as a PodMonitor. The chart renders them unchanged, and does not
# evaluate templates in them.
extraObjects: []

# Changes that the chart refuses, but that you want to make anyway. Copy their names from the error message of
# helm upgrade, for example storage:kafka-broker. Remove them after the upgrade.
acceptedChanges: []

# Keys in this chart's section that only an umbrella chart reads, such as [name, service.ports]. This chart
# ignores them, and refuses all other keys that it does not know.
umbrellaKeys: []

# Set by kafka-k8s, so that helm upgrade --reuse-values works with later versions of the chart. Do not change it.
valuesOf:
  veab21bf0932e: true
