replicaCount: 5
numPartitions: 4
maxMessageBytes: _2000000
deleteTopicEnable: false
heapOpts: -Xmx2g -Xms2g
listeners: ["CLIENT://:9092"]
config: |
  num.io.threads=4
superUsers: "User:ops"
auth:
  clientProtocol: sasl
  interBrokerProtocol: tls
  jksSecret: stores
  jaas: {clientUsers: [billing], existingSecret: logins}
externalZookeeper: {servers: "zk:2181"}
zookeeper: {enabled: true, auth: {enabled: true}, persistence: {size: 2Gi}}
persistence: {size: 40Gi, storageClass: ssd}
service: {port: 9192, loadBalancerIP: 192.0.2.1}
updateStrategy: OnDelete
