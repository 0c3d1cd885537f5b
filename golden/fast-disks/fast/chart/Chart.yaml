apiVersion: v2
name: fast
description: Apache Kafka 3.9.1 with a ZooKeeper ensemble of 3.
type: application
# Version of this chart.
version: 1.0.0
# Version of Kafka.
appVersion: "3.9.1"
kubeVersion: ">=1.34.0-0"
# Part of this folder: there is nothing to download.
dependencies:
- name: kafka-k8s-programs
  version: 1.0.0
keywords:
- kafka
- zookeeper
- streaming
