# The 21 settings of 19 public values files that had no value at first, in the format of installations.yaml.
- name: Milvus, csye7125-su24-team08 and leobip
  values:
    serviceAccount: {create: false}
  said: {no ServiceAccount: 'serviceAccountName: "default"'}
  missing:
  - Kafka 3.1, which has no production-ready KRaft
  - an autoscaler, which would stop brokers without moving their replicas
  - minAvailable, because any budget other than one pod at a time can take partitions offline
  - one existing claim, because each broker needs a claim of its own
- name: taskmanager2000
  values:
    clusterId: MkU3OEVBNTcwNTJENDM2Qk
    tls: {enabled: true, generated: true}
    listeners: {client: {protocol: SASL_PLAINTEXT, acceptOpen: true}}
  said: {logins without TLS: "CLIENT:SASL_PLAINTEXT", cluster ID: MkU3OEVBNTcwNTJENDM2Qk}
- name: Async-And-Furious
  values: {tls: {enabled: true, generated: true}, listeners: {client: {protocol: SASL_PLAINTEXT, acceptOpen: true}}, service: {name: events}}
  said: {logins without TLS: "CLIENT:SASL_PLAINTEXT", Service name: 'name: "events"'}
- name: aks-demo
  values: {tls: {enabled: true, generated: true}, listeners: {client: {protocol: SASL_PLAINTEXT, acceptOpen: true}}}
  said: {logins without TLS: "CLIENT:SASL_PLAINTEXT"}
- name: tfkfan
  values: {tls: {enabled: true, generated: true}, listeners: {client: {protocol: SSL}}}
  said: {client certificates: "CLIENT:SSL"}
- name: TradePulse
  values:
    tls: {enabled: true, generated: true}
    service: {name: events}
    listeners: {client: {port: 29092}}
    clusterId: MkU3OEVBNTcwNTJENDM2Qk
    podSecurityContext: {runAsUser: 1001, fsGroup: 1001}
  said: {Service name: events.kafka.svc, client port: "CLIENT://:29092", cluster ID: MkU3OEVBNTcwNTJENDM2Qk, user id: "runAsUser: 1001"}
- name: Dwijad
  values:
    tls: {enabled: true, existingSecret: own, subject: CN=kafka}
    externalAccess: {enabled: true, type: NodePort, protocol: SSL}
  said: {client certificates: "EXTERNAL:SSL", node addresses with TLS: POD_NODE_IP}
- name: AutoMQ
  values: {rack: {enabled: true}, strictSpread: true, jvmOptions: ["-XX:MaxDirectMemorySize=6g"]}
  said: {racks: broker.rack=$zone, strict spread: DoNotSchedule, JVM options: MaxDirectMemorySize=6g}
  missing:
  - records in S3 instead of on disks, which only AutoMQ's own Kafka can do
