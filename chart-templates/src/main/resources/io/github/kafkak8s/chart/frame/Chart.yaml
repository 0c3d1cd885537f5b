apiVersion: v2
name: [= yaml(name) =]
description: Apache Kafka [= cluster.version() =] [= coordination =].
type: application
# Version of this chart.
version: [= info.version() =]
# Version of Kafka.
appVersion: "[= cluster.version() =]"
kubeVersion: ">=[= cluster.kubernetes() =].0-0"
# Part of this folder: there is nothing to download.
dependencies:
- name: kafka-k8s-programs
  version: 1.0.0
keywords:
- kafka
[% if layout.isWithZooKeeper() %]
- zookeeper
[% endif %]
[% if layout.isWithKRaft() %]
- kraft
[% endif %]
- streaming
[% if info.maintainers() %]
maintainers:
[% for maintainer in info.maintainers() %]
- name: [= yaml(maintainer.name().strip().replaceAll("\\s+", " ")) =]
[% if maintainer.email().isPresent() %]
  email: [= yaml(maintainer.email().get()) =]
[% endif %]
[% if maintainer.url().isPresent() %]
  url: [= yaml(maintainer.url().get()) =]
[% endif %]
[% endfor %]
[% endif %]
