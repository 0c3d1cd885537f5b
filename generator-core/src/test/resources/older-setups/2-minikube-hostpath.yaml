# A PetSet on minikube.
# Confluent's image in a PetSet, the 2016 name of a StatefulSet. The volumes are directories on the only node.
sample: minikube-hostpath
cluster: kafka
facts:
  - says: based on the Confluent version of Kafka
    model: Image.confluentKafka("docker.io/confluentinc/cp-kafka:7.9.1")
    file: statefulset-kafka
    path: /spec/template/spec/containers/0/image
    value: docker.io/confluentinc/cp-kafka:7.9.1
  - says: the start script of that image
    model: Image.confluentKafka
    file: configmap-kafka-config
    line: /usr/bin/kafka-server-start "$config" &
  - says: Kafka needs a ZooKeeper, a service called zookeeper
    model: ZooKeeper.external("zookeeper:2181")
    file: configmap-kafka-config
    line: zookeeper.connect=zookeeper:2181
  - says: its address should not be hard coded in the start script (the list of things to do)
    model: ZooKeeper.external
    file: configmap-kafka-config
    line: zookeeper.connect=zookeeper:2181
  - says: deployed on minikube, a single node
    model: Placement.anywhere(), so that two brokers may share it
    file: statefulset-kafka
    path: /spec/template/spec/affinity
    value: null
  - says: a Pet Set of {0..N-1} pets, with an ordinal index
    model: Brokers.of(2)
    file: statefulset-kafka
    path: /spec/replicas
    value: "2"
  - says: a stable hostname, available in DNS
    model: serviceName; the default is the name with the suffix -headless
    file: statefulset-kafka
    path: /spec/serviceName
    value: kafka-headless
  - says: each Pet Set must expose a headless service
    model: always
    file: service-kafka-headless
    path: /spec/clusterIP
    value: None
  - says: stable storage, linked to ordinal and hostname
    model: Storage.hostPath
    file: persistentvolume-ns-kafka-pv.data-kafka-0
    path: /spec/claimRef/name
    value: data-kafka-0
  - says: volumes on local HostPath directories
    model: Storage.hostPath(size, "/data/kafka/kafka-0", …)
    file: persistentvolume-ns-kafka-pv.data-kafka-0
    path: /spec/hostPath/path
    value: /data/kafka/kafka-0
  - says: kafka-0 and kafka-1 cater for two brokers
    model: Storage.hostPath(size, …, "/data/kafka/kafka-1")
    file: persistentvolume-ns-kafka-pv.data-kafka-1
    path: /spec/hostPath/path
    value: /data/kafka/kafka-1
  - says: as many volumes as replicas
    why: "checked by the build: a rule compares both numbers"
  - says: replicas are changed by editing the replicas field
    model: Brokers.of(n), with a directory for each
    file: statefulset-kafka
    path: /spec/replicas
    value: "2"
  - says: volumes, service and pet set are created one after the other
    model: always
    file: kustomization
    line: "- 00-namespace-kafka.yaml"
