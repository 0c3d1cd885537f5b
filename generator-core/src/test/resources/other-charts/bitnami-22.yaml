kraft: {enabled: true, clusterId: abcdefghijklmnopqrstuv, processRoles: broker}
logRetentionHours: 48
defaultReplicationFactor: 2
podAntiAffinityPreset: hard
livenessProbe: {periodSeconds: 20, timeoutSeconds: 9}
extraEnvVars: [{name: TZ, value: Etc/UTC}]
extraDeploy: [{kind: Secret}]
pdb: {create: false, minAvailable: 2}
externalAccess:
  enabled: true
  autoDiscovery: {enabled: true}
  service: {type: NodePort, nodePorts: [31001], domain: nodes.example.com, ports: {external: 9195}}
metrics:
  kafka: {enabled: true, extraFlags: {verbosity: 1}}
  jmx: {enabled: true, existingConfigmap: rules}
  serviceMonitor: {enabled: true, interval: 1m, labels: {release: prometheus}}
