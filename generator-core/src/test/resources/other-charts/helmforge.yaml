architecture: cluster
runtime: native
kraft: {existingSecret: ids}
listeners: {client: {port: 9192}, interBroker: {port: 9194}}
config: {numPartitions: 4, autoCreateTopicsEnabled: true, common: num.io.threads=4}
singleBroker: {persistence: {size: 4Gi}, resources: {limits: {memory: 1Gi}}}
cluster:
  minInSyncReplicas: 2
  controllers: {replicaCount: 5, persistence: {size: 4Gi}}
  brokers: {replicaCount: 6, persistence: {storageClass: ssd}}
pdb: {enabled: true, minAvailable: 2}
service: {labels: {team: billing}, ipFamilyPolicy: SingleStack}
extraEnv: [{name: TZ, value: Etc/UTC}]
extraManifests: [{kind: Secret}]
