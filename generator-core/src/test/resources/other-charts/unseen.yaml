# Ten further public values files for Bitnami's chart, retyped and model-labelled, in the format of installations.yaml.
# Entries with the key kafka-3 are for the chart charts/kafka-3.
- name: DevDeNiro/k3d-stack
  values:
    config: {auto.create.topics.enable: true, delete.topic.enable: true, num.partitions: 3, default.replication.factor: 1}
  said: {no logins: "CLIENT:PLAINTEXT", KRaft: "process.roles=broker,controller", settings: num.partitions=3, newest Kafka: "apache/kafka:4"}
- name: smk692/local-gitops
  kafka-3: true
  values:
    image: {tag: 3.9.0}
    replicaCount: 1
    resources: {requests: {cpu: 1}, limits: {cpu: 2, memory: 4Gi}}
    heap: 2Gi
    storage: {size: 10Gi, className: local-path}
    config: {num.partitions: 3, log.retention.hours: 168}
  said: {one node: "replicas: 1", CPU: 'cpu: "2"', heap: -Xmx2048m, disk: "storage: 10Gi", class: local-path, settings: num.partitions=3, no logins: "CLIENT:PLAINTEXT", Kafka 3.9.0: "apache/kafka:3.9.0"}
  otherwise: {memory of twice the heap: 4Gi}
- name: HonoraryIndians/axon
  values:
    global: {storageClass: nfs}
    resources: {limits: {memory: 2Gi}}
    heap: 1Gi
    metrics: {enabled: true}
    config: {log.retention.hours: 168, min.insync.replicas: 2}
  said: {class: 'storageClassName: "nfs"', newest Kafka: "apache/kafka:4", three nodes: "replicas: 3", no logins: "CLIENT:PLAINTEXT", heap: -Xmx1024m, metrics: -javaagent, settings: log.retention.hours=168}
- name: OpenUpSA/agari-helm
  values:
    replicaCount: 1
    storage: {persistent: false}
    resources: {requests: {cpu: 200m}, limits: {cpu: 1, memory: 1Gi}}
  said: {one node: "replicas: 1", no disk: "sizeLimit: 1Gi", CPU: 200m, no logins: "CLIENT:PLAINTEXT"}
  otherwise: {memory request equal to the limit: 'memory: "1Gi"'}
- name: haegtaw/kafka-zk-redis
  values:
    storage: {size: 10Gi}
    resources: {requests: {cpu: 100m}, limits: {cpu: 200m, memory: 512Mi}}
    controller: {enabled: true, storage: {size: 11Gi}, resources: {limits: {memory: 513Mi}}}
    externalAccess: {enabled: true, acceptOpen: true, type: NodePort, firstNodePort: 30066}
  said: {three brokers: "replicas: 3", disk: "storage: 10Gi", CPU: 200m, no logins: "CLIENT:PLAINTEXT", node ports: "nodePort: 30068"}
  otherwise: {KRaft for ZooKeeper: kafka-controller, its disks: "storage: 11Gi", its memory: 513Mi, memory request equal to the limit: 512Mi, addresses of the nodes: POD_NODE_IP}
- name: diogofrmota/kubernetes-log-pipeline
  values:
    replicaCount: 1
    tls: {enabled: true, generated: true}
    listeners: {client: {protocol: SASL_PLAINTEXT, acceptOpen: true}}
    plainUsers: {names: [user1], existingSecret: passwords}
    users: [{name: user1, fullAccess: true}]
  said: {one node: "replicas: 1", PLAIN without TLS: user_user1=}
  otherwise: {pods log in with certificates: ssl.client.auth=required}
- name: maslennikov-yv/infra
  values:
    global: {imageRegistry: "localhost:32000"}
    clusterId: MkU3OEVBNTcwNTJENDM2Qk
    tls: {enabled: true, generated: true}
    listeners: {client: {protocol: SASL_PLAINTEXT, acceptOpen: true}}
    users: [{name: user1, fullAccess: true, passwordSecret: passwords}]
  said: {registry: "localhost:32000/apache", logins without TLS: "CLIENT:SASL_PLAINTEXT", existing password: password.secret=passwords, ACLs: StandardAuthorizer, super user: full.access=true}
  otherwise: {cluster ID as a value: MkU3OEVBNTcwNTJENDM2Qk, pods log in with certificates: ssl.client.auth=required, SCRAM-SHA-512 for SCRAM-SHA-256: SCRAM-SHA-512}
- name: openimsdk/helm-charts
  values:
    global: {storageClass: nfs-client, imageRegistry: mirror.example.com/docker.io}
    tls: {enabled: true, generated: true}
    listeners: {client: {protocol: SASL_PLAINTEXT, acceptOpen: true}}
    users: [{name: root, fullAccess: true, passwordSecret: root-password}]
    topics: [{name: msgToPush, partitions: 1, replicationFactor: 1, config: {max.message.bytes: 64000, flush.messages: 1}}]
  said: {class: nfs-client, mirror: mirror.example.com/docker.io/apache, three nodes: "replicas: 3", logins without TLS: "CLIENT:SASL_PLAINTEXT", topics: flush.messages=1}
  otherwise: {password in a Secret: password.secret=root-password}
- name: cloudhealthoffice
  values:
    clusterId: MkU3OEVBNTcwNTJENDM2Qk
    tls: {enabled: true, generated: true}
    listeners: {client: {protocol: SASL_PLAINTEXT, acceptOpen: true, peers: [{podSelector: {matchLabels: {kafka-client: "true"}}}]}}
    storage: {size: 50Gi}
    resources: {requests: {cpu: 500m}, limits: {cpu: 2, memory: 4Gi}}
    heap: 2Gi
    controller:
      enabled: true
      storage: {size: 10Gi}
      resources: {requests: {cpu: 250m}, limits: {cpu: 500m, memory: 1Gi}}
      extraVolumes: [{name: logs, persistentVolumeClaim: {claimName: kafka-logs}}]
      extraVolumeMounts: [{name: logs, mountPath: /logs}]
    extraVolumes: [{name: logs, persistentVolumeClaim: {claimName: kafka-logs}}]
    extraVolumeMounts: [{name: logs, mountPath: /logs}]
    config: {compression.type: lz4, message.max.bytes: 10485760, replica.fetch.max.bytes: 10485760}
    metrics: {enabled: true, podMonitor: {enabled: true}, labels: {release: prometheus}}
    companions: {kafkaExporter: {enabled: true}}
    networkPolicy: {egress: {enabled: true}}
    serviceAccount: {name: kafka-sa}
    logConfiguration: |
      Configuration:
        Appenders:
          File: {name: file, fileName: "/logs/${env:POD_NAME}.log"}
        Loggers:
          Root: {level: INFO, AppenderRef: {ref: file}}
  said:
    cluster ID: MkU3OEVBNTcwNTJENDM2Qk
    logins without TLS: "CLIENT:SASL_PLAINTEXT"
    brokers and controllers: kafka-controller
    disk: "storage: 50Gi"
    CPU: 'cpu: "2"'
    disk of controllers: "storage: 10Gi"
    size of controllers: 250m
    settings: compression.type=lz4
    heap: -Xmx2048m
    labelled clients: kafka-client
    egress: "port: 5353"
    ServiceAccount: kafka-sa
  otherwise:
    pods log in with certificates: ssl.client.auth=required
    one shared claim for log files: kafka-logs
    memory request equal to the limit: 4Gi
    lag exporter with fixed resources: kafka-exporter:v
    JMX metrics from an agent: -javaagent
    PodMonitor: "kind: PodMonitor"
    logging in the format of Log4j 2: "fileName: \"/logs/"
  missing: [Kafka 3.6.0]
- name: johnmillermca/stardatadblabs
  kafka-3: true
  values:
    image: {registry: "192.0.2.50:30500", repository: apache/kafka, tag: 3.9.0}
    storage: {size: 20Gi, className: local-path}
    resources: {requests: {cpu: 500m}, limits: {cpu: 2, memory: 2Gi}}
    nodeSelector: {workload: kafka}
    tls: {enabled: true, generated: true}
    listeners: {client: {protocol: SASL_PLAINTEXT, acceptOpen: true}}
    plainUsers: {names: [kafka-user], existingSecret: kafka-credentials}
    users: [{name: kafka-user, fullAccess: true}]
    externalAccess: {enabled: true, acceptOpen: true, protocol: SASL_PLAINTEXT, type: NodePort, firstNodePort: 30092}
    metrics: {enabled: true}
  said:
    registry: "192.0.2.50:30500/apache/kafka"
    three nodes: "replicas: 3"
    disk: "storage: 20Gi"
    class: local-path
    CPU: 500m
    labelled nodes: workload
    logins without TLS: "CLIENT:SASL_PLAINTEXT"
    PLAIN: user_kafka-user=
    user without limits: full.access=true
    node ports with logins: "EXTERNAL:SASL_PLAINTEXT"
    metrics: -javaagent
    Kafka 3.9.0: "apache/kafka:3.9.0"
  otherwise: {memory request equal to the limit: 2Gi, pods log in with certificates: ssl.client.auth=required}
