apiVersion: v2
name: payments
description: Apache Kafka 4.3.1 with 3 KRaft controllers.
type: application
# Version of this chart.
version: 1.0.0
# Version of Kafka.
appVersion: "4.3.1"
kubeVersion: ">=1.34.0-0"
# Part of this folder: there is nothing to download.
dependencies:
- name: kafka-k8s-programs
  version: 1.0.0
keywords:
- kafka
- kraft
- streaming
