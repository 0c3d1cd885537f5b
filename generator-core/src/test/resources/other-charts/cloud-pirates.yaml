clusterId: abcdefghijklmnopqrstuv
nodeIdOffset: 1
image: {imagePullPolicy: Always}
podDisruptionBudget: {enabled: true, minAvailable: 60%}
auth: {client: {enabled: true}, clientUser: billing, clientPassword: hunter2}
tls: {enabled: true, source: cert-manager, certManager: {issuerRef: {name: ca, kind: ClusterIssuer}}}
kafkaConfig: {numPartitions: 4, autoCreateTopicsEnable: false, extraConfig: [num.io.threads=4]}
logging: {level: WARN}
metrics: {enabled: true, extraArgs: [--verbosity=1], image: {imagePullPolicy: Always}}
containerSecurityContext: {runAsUser: 2000}
persistence: {size: 40Gi, existingClaim: records}
