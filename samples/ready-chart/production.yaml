# For releases that were installed with this file. Their brokers are also the controllers. To add brokers, set voters.
# For a new release, use charts/kafka/values-production.yaml.
resources:
  requests:
    cpu: "2"
  limits:
    memory: 8Gi
storage:
  # You cannot change these values after the installation. An empty className selects the default StorageClass.
  className: ""
  size: 100Gi
podAntiAffinity: required
config:
  auto.create.topics.enable: false
# By default, only pods in the release's namespace may connect. To also allow the namespace shop, uncomment these lines:
# listeners:
#   client:
#     peers:
#       - podSelector: {}
#       - namespaceSelector:
#           matchLabels:
#             kubernetes.io/metadata.name: shop
