# Production values for the ready-made chart. They require at least three nodes, and give each broker its own volume.
#   helm install kafka golden/ready-chart/kafka/chart -n kafka --create-namespace -f samples/ready-chart/production.yaml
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
