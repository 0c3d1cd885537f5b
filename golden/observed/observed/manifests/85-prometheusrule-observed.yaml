apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: observed
  namespace: kafka
  labels:
    app.kubernetes.io/component: monitoring
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: kafka-k8s
    app.kubernetes.io/name: kafka
    release: prometheus
spec:
  groups:
  - name: observed
    rules:
    - alert: KafkaOfflinePartitions
      annotations:
        description: "Restore the brokers that are down. To find them, run: kubectl -n kafka get pods -l app.kubernetes.io/instance=observed"
        summary: "{{ $value }} partitions have no leader, so clients cannot read or write them."
      expr: |
        max(kafka_controller_kafkacontroller_offlinepartitionscount{namespace="kafka",pod=~"observed-controller-[0-9]+"}) > 0
      for: 1m
      labels:
        kafka_cluster: observed
        namespace: kafka
        severity: critical
    - alert: KafkaUnderMinIsr
      annotations:
        description: "Pause updates and node drains, and restore the brokers that are down. To find them, run: kubectl -n kafka get pods -l app.kubernetes.io/instance=observed"
        summary: "{{ $value }} partitions have too few in-sync replicas and reject writes with acks=all."
      expr: |
        sum(kafka_server_replicamanager_underminisrpartitioncount{namespace="kafka",pod=~"observed-broker-[0-9]+"}) > 0
      for: 3m
      labels:
        kafka_cluster: observed
        namespace: kafka
        severity: critical
    - alert: KafkaUnderReplicated
      annotations:
        description: "Find the broker that lags behind, and check whether its disk or network is busy."
        summary: "{{ $value }} partitions have had a replica out of sync for an hour."
      expr: |
        sum(kafka_server_replicamanager_underreplicatedpartitions{namespace="kafka",pod=~"observed-broker-[0-9]+"}) > 0
      for: "1h"
      labels:
        kafka_cluster: observed
        namespace: kafka
        severity: warning
    - alert: KafkaOfflineLogDirectory
      annotations:
        description: "Check the pod's log. After the disk is repaired or replaced, delete the pod."
        summary: "A disk of {{ $labels.pod }} has failed."
      expr: |
        kafka_log_logmanager_offlinelogdirectorycount{namespace="kafka",pod=~"observed-broker-[0-9]+"} > 0
      for: 1m
      labels:
        kafka_cluster: observed
        namespace: kafka
        severity: critical
    - alert: KafkaUncleanLeaderElection
      annotations:
        description: "Turn off unclean.leader.election.enable, and compare the records from the last few minutes with their source."
        summary: "An out-of-sync replica became a partition leader, so records may have been lost."
      expr: |
        increase(kafka_controller_controllerstats_uncleanleaderelections_total{namespace="kafka",pod=~"observed-controller-[0-9]+"}[10m]) > 0
      for: 1m
      labels:
        kafka_cluster: observed
        namespace: kafka
        severity: critical
    - alert: KafkaNoActiveController
      annotations:
        description: "Check that a majority of the controllers are running: kubectl -n kafka get pods -l app.kubernetes.io/instance=observed"
        summary: "There are {{ $value }} active controllers instead of one, so Kafka cannot change topics or elect partition leaders."
      expr: |
        (sum(kafka_controller_kafkacontroller_activecontrollercount{namespace="kafka",pod=~"observed-controller-[0-9]+"}) or vector(0)) != 1
      for: 5m
      labels:
        kafka_cluster: observed
        namespace: kafka
        severity: critical
    - alert: KafkaControllersMissing
      annotations:
        description: "Check the controller pods: kubectl -n kafka get pods -l app.kubernetes.io/instance=observed"
        summary: "Prometheus sees only {{ $value }} of 3 controllers. Without a majority, Kafka cannot change topics or elect partition leaders."
      expr: |
        (count(kafka_controller_kafkacontroller_activecontrollercount{namespace="kafka",pod=~"observed-controller-[0-9]+"}) or vector(0)) < 3
      for: 15m
      labels:
        kafka_cluster: observed
        namespace: kafka
        severity: warning
    - alert: KafkaQuorumLag
      annotations:
        description: "Check the pod's log, and check that the pod can connect to the controllers."
        summary: "{{ $labels.pod }} is {{ $value }} metadata records behind the other pods."
      expr: |
        scalar(max(kafka_server_raft_high_watermark{namespace="kafka",pod=~"observed-controller-[0-9]+|observed-broker-[0-9]+"})) - kafka_server_raft_high_watermark{namespace="kafka",pod=~"observed-controller-[0-9]+|observed-broker-[0-9]+"} > 600
      for: 5m
      labels:
        kafka_cluster: observed
        namespace: kafka
        severity: warning
    - alert: KafkaBrokersMissing
      annotations:
        description: "Check the broker pods: kubectl -n kafka get pods -l app.kubernetes.io/instance=observed"
        summary: "Prometheus sees only {{ $value }} of 3 running brokers."
      expr: |
        (count(kafka_server_kafkaserver_brokerstate{namespace="kafka",pod=~"observed-broker-[0-9]+"} == 3) or vector(0)) < 3
      for: 15m
      labels:
        kafka_cluster: observed
        namespace: kafka
        severity: warning
    - alert: KafkaRequestHandlersBusy
      annotations:
        description: "Add brokers, or give them more CPU. If the CPU is not busy, raise num.io.threads."
        summary: "The request handlers of {{ $labels.pod }} are idle for only {{ $value | humanizePercentage }} of the time."
      expr: |
        kafka_server_kafkarequesthandlerpool_requesthandleravgidlepercent{namespace="kafka",pod=~"observed-broker-[0-9]+"} < 0.2
      for: 30m
      labels:
        kafka_cluster: observed
        namespace: kafka
        severity: warning
    - alert: KafkaDiskFills
      annotations:
        description: "Increase the volume size in the cluster's description, or shorten the retention."
        summary: "The volume of {{ $labels.pod }} is almost full, or will be full within three days. Kafka stops when the volume is full."
      expr: |
        sum by (pod) (kafka_partition_size_bytes{namespace="kafka",pod=~"observed-broker-[0-9]+"}) > 0.9 * 107374182400 or (sum by (pod) (kafka_partition_size_bytes{namespace="kafka",pod=~"observed-broker-[0-9]+"}) > 0.6 * 107374182400 and predict_linear(sum by (pod) (kafka_partition_size_bytes{namespace="kafka",pod=~"observed-broker-[0-9]+"})[6h:5m], 259200) > 107374182400)
      for: 30m
      labels:
        kafka_cluster: observed
        namespace: kafka
        severity: warning
    - alert: KafkaConsumerBehind
      annotations:
        description: "Check that the group's consumers are running, and add more if needed. If the group is no longer used, delete it with kafka-consumer-groups.sh."
        summary: "The consumer group {{ $labels.consumergroup }} is more than ten minutes behind in {{ $labels.topic }}."
      expr: |
        max by (consumergroup, topic) ((kafka_consumergroup_lag{namespace="kafka",pod=~"observed-kafka-exporter-.+"} > 1) / rate(kafka_consumergroup_current_offset{namespace="kafka",pod=~"observed-kafka-exporter-.+"}[10m])) > 600
      for: 15m
      labels:
        kafka_cluster: observed
        namespace: kafka
        severity: warning
    - alert: KafkaCertificateExpires
      annotations:
        description: "Check why the renewal fails: kubectl -n kafka describe certificates"
        summary: "The certificate {{ $labels.name }} expires in {{ $value | humanizeDuration }} and has not been renewed."
      expr: |
        (certmanager_certificate_expiration_timestamp_seconds{namespace="kafka",name=~"observed-tls"} or certmanager_certificate_expiration_timestamp_seconds{exported_namespace="kafka",name=~"observed-tls"}) - time() < 1209600
      for: "1h"
      labels:
        kafka_cluster: observed
        namespace: kafka
        severity: critical
    - alert: KafkaKeepsOldCertificate
      annotations:
        description: "Search the pod's log for certificates.sh, and restart the pod before the old certificate expires."
        summary: "Kafka in {{ $labels.pod }} has not restarted since the certificate was renewed, so it still uses the old certificate."
      expr: |
        jvm_start_time_seconds{namespace="kafka",pod=~"observed-controller-[0-9]+|observed-broker-[0-9]+"} < scalar(max(certmanager_certificate_not_before_timestamp_seconds{namespace="kafka",name="observed-tls"} or certmanager_certificate_not_before_timestamp_seconds{exported_namespace="kafka",name="observed-tls"}) < time() - 691200)
      for: "1h"
      labels:
        kafka_cluster: observed
        namespace: kafka
        severity: warning
    - alert: KafkaServedCertificateExpires
      annotations:
        description: "Check that the Secret has a renewed certificate. Search the pod's log for certificates.sh, and restart the pod before the old certificate expires."
        summary: "The certificate that {{ $labels.instance }} serves expires in {{ $value | humanizeDuration }}."
      expr: |
        probe_ssl_earliest_cert_expiry{namespace="kafka",job="observed-certificates"} - time() < 1209600
      for: "1h"
      labels:
        kafka_cluster: observed
        namespace: kafka
        severity: critical
