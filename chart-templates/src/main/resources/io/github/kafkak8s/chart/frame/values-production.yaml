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
[% include "switches/production" %]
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
