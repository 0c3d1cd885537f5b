# Values for production. They need at least three nodes. Copy this file, adapt it, and pass it to every helm install and helm upgrade.
# yaml-language-server: $schema=values.schema.json
replicaCount: 3
resources:
  requests:
    cpu: "2"
  limits:
    memory: 8Gi
storage:
  # An upgrade alone cannot change these values. An empty className selects the default StorageClass.
  className: ""
  size: 100Gi
podAntiAffinity: required
# Moves replicas to new brokers, and off brokers that you remove.
rebalancing: 50Mi
config:
  auto.create.topics.enable: false

# Dedicated controllers keep working while brokers are overloaded or restart. You cannot turn them on after the installation.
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

# Unless you trust the network, turn on TLS and logins now. A later change needs a short break.
# tls:
#   enabled: true
#   generated: true
# topics:
#   - {name: orders, partitions: 6}
# users:
#   - {name: shop, produces: [orders]}

# The PodMonitor and the alerts need the Prometheus operator.
# metrics:
#   enabled: true
#   podMonitor: {enabled: true}
#   prometheusRule: {enabled: true}
#   dashboard: {enabled: true}

# If the nodes are in several zones:
# rack: {enabled: true}
# strictSpread: true

# By default, only pods in the release's namespace may connect. To also allow the namespace shop:
# listeners:
#   client:
#     peers:
#       - podSelector: {}
#       - namespaceSelector:
#           matchLabels:
#             kubernetes.io/metadata.name: shop
