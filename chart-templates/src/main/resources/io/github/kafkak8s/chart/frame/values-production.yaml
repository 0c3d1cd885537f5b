[% if isSmall and cluster.chartSwitches() %]
# Values for production. They need at least three nodes. Copy this file, adapt it, and pass it to every helm install and helm upgrade.
# yaml-language-server: $schema=values.schema.json
[% if helm.isValue("replicaCount") %]
replicaCount: [= cluster.brokers().count() =]
[% endif %]
resources:
  requests:
    cpu: "2"
  limits:
    memory: 8Gi
[% if helm.isValue("storage.className") %]
storage:
  # An upgrade alone cannot change these values. An empty className selects the default StorageClass.
  className: ""
  size: 100Gi
[% endif %]
podAntiAffinity: required
[% if helm.isValue("replicaCount") %]
# Moves replicas to new brokers, and off brokers that you remove.
rebalancing: 50Mi
[% endif %]
config:
  auto.create.topics.enable: false
[% if helm.isSwitch("controller.enabled") %]

# With dedicated controllers, you can add and remove brokers later. You cannot turn them on after the installation.
controller:
  enabled: true
  resources:
    requests:
      cpu: 500m
    limits:
      memory: 1Gi
  storage:
    size: 10Gi
  podAntiAffinity: required
[% endif %]
[% if helm.isSwitch("tls.enabled") %]

# Unless you trust the network, turn on TLS and logins now. A later change needs a short break.
# tls:
#   enabled: true
#   issuer: kafka-ca
# topics:
#   - {name: orders, partitions: 6}
# users:
#   - {name: shop, produces: [orders]}
[% endif %]
[% if helm.isSwitch("metrics.enabled") %]

# The PodMonitor and the alerts need the Prometheus operator.
# metrics:
#   enabled: true
#   podMonitor: {enabled: true}
#   prometheusRule: {enabled: true}
#   dashboard: {enabled: true}
[% endif %]
[% if helm.isValue("listeners.client.peers") %]

# By default, only pods in the release's namespace may connect. To also allow the namespace shop:
# listeners:
#   client:
#     peers:
#       - podSelector: {}
#       - namespaceSelector:
#           matchLabels:
#             kubernetes.io/metadata.name: shop
[% endif %]
[% endif %]
