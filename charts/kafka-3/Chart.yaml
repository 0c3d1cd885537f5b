apiVersion: v2
name: kafka
description: Apache Kafka 3.9.2 with KRaft.
type: application
# Version of this chart.
version: 1.1.39
# Version of Kafka.
appVersion: "3.9.2"
kubeVersion: ">=1.31.0-0"
# Part of this folder: there is nothing to download.
dependencies:
- name: kafka-k8s-programs
  version: 1.0.0
keywords:
- kafka
- kraft
- streaming
