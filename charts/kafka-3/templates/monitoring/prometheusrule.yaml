{{ include "kafka-k8s.kafka.values" . -}}
{{- if .Values.metrics.prometheusRule.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    app.kubernetes.io/component: monitoring
    app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    app.kubernetes.io/name: kafka
    helm.sh/chart: {{ include "kafka-k8s.kafka.chart" . }}
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonLabels .Values.metrics.labels) }}
spec:
  groups:
  - name: {{ include "kafka-k8s.kafka.fullname" . | quote }}
    rules:
    {{- if .Values.controller.enabled }}
    - alert: KafkaOfflinePartitions
      annotations:
        description: {{ printf "Restore the brokers that are down. To find them, run: kubectl -n %s get pods -l app.kubernetes.io/instance=%s" .Release.Namespace (include "kafka-k8s.kafka.fullname" .) | quote }}
        summary: "{{ "{{" }} $value }} partitions have no leader, so clients cannot read or write them."
      expr: |
        max(kafka_controller_kafkacontroller_offlinepartitionscount{namespace="{{ .Release.Namespace }}",pod=~"{{ include "kafka-k8s.kafka.fullname" . }}-controller-[0-9]+"}) > 0
      for: 1m
      labels:
        kafka_cluster: {{ include "kafka-k8s.kafka.fullname" . | quote }}
        namespace: {{ .Release.Namespace | quote }}
        severity: critical
    {{- else }}
    - alert: KafkaOfflinePartitions
      annotations:
        description: {{ printf "Restore the brokers that are down. To find them, run: kubectl -n %s get pods -l app.kubernetes.io/instance=%s" .Release.Namespace (include "kafka-k8s.kafka.fullname" .) | quote }}
        summary: "{{ "{{" }} $value }} partitions have no leader, so clients cannot read or write them."
      expr: |
        max(kafka_controller_kafkacontroller_offlinepartitionscount{namespace="{{ .Release.Namespace }}",pod=~"{{ include "kafka-k8s.kafka.fullname" . }}-broker-[0-9]+"}) > 0
      for: 1m
      labels:
        kafka_cluster: {{ include "kafka-k8s.kafka.fullname" . | quote }}
        namespace: {{ .Release.Namespace | quote }}
        severity: critical
    {{- end }}
    - alert: KafkaUnderMinIsr
      annotations:
        description: {{ printf "Pause updates and node drains, and restore the brokers that are down. To find them, run: kubectl -n %s get pods -l app.kubernetes.io/instance=%s" .Release.Namespace (include "kafka-k8s.kafka.fullname" .) | quote }}
        summary: "{{ "{{" }} $value }} partitions have too few in-sync replicas and reject writes with acks=all."
      expr: |
        sum(kafka_server_replicamanager_underminisrpartitioncount{namespace="{{ .Release.Namespace }}",pod=~"{{ include "kafka-k8s.kafka.fullname" . }}-broker-[0-9]+"}) > 0
      for: 3m
      labels:
        kafka_cluster: {{ include "kafka-k8s.kafka.fullname" . | quote }}
        namespace: {{ .Release.Namespace | quote }}
        severity: critical
    - alert: KafkaUnderReplicated
      annotations:
        description: "Find the broker that lags behind, and check whether its disk or network is busy."
        summary: "{{ "{{" }} $value }} partitions have had a replica out of sync for an hour."
      expr: |
        sum(kafka_server_replicamanager_underreplicatedpartitions{namespace="{{ .Release.Namespace }}",pod=~"{{ include "kafka-k8s.kafka.fullname" . }}-broker-[0-9]+"}) > 0
      for: "1h"
      labels:
        kafka_cluster: {{ include "kafka-k8s.kafka.fullname" . | quote }}
        namespace: {{ .Release.Namespace | quote }}
        severity: warning
    - alert: KafkaOfflineLogDirectory
      annotations:
        description: "Check the pod's log. After the disk is repaired or replaced, delete the pod."
        summary: "A disk of {{ "{{" }} $labels.pod }} has failed."
      expr: |
        kafka_log_logmanager_offlinelogdirectorycount{namespace="{{ .Release.Namespace }}",pod=~"{{ include "kafka-k8s.kafka.fullname" . }}-broker-[0-9]+"} > 0
      for: 1m
      labels:
        kafka_cluster: {{ include "kafka-k8s.kafka.fullname" . | quote }}
        namespace: {{ .Release.Namespace | quote }}
        severity: critical
    {{- if .Values.controller.enabled }}
    - alert: KafkaUncleanLeaderElection
      annotations:
        description: "Turn off unclean.leader.election.enable, and compare the records from the last few minutes with their source."
        summary: "An out-of-sync replica became a partition leader, so records may have been lost."
      expr: |
        increase(kafka_controller_controllerstats_uncleanleaderelections_total{namespace="{{ .Release.Namespace }}",pod=~"{{ include "kafka-k8s.kafka.fullname" . }}-controller-[0-9]+"}[10m]) > 0
      for: 1m
      labels:
        kafka_cluster: {{ include "kafka-k8s.kafka.fullname" . | quote }}
        namespace: {{ .Release.Namespace | quote }}
        severity: critical
    - alert: KafkaNoActiveController
      annotations:
        description: {{ printf "Check that a majority of the controllers are running: kubectl -n %s get pods -l app.kubernetes.io/instance=%s" .Release.Namespace (include "kafka-k8s.kafka.fullname" .) | quote }}
        summary: "There are {{ "{{" }} $value }} active controllers instead of one, so Kafka cannot change topics or elect partition leaders."
      expr: |
        (sum(kafka_controller_kafkacontroller_activecontrollercount{namespace="{{ .Release.Namespace }}",pod=~"{{ include "kafka-k8s.kafka.fullname" . }}-controller-[0-9]+"}) or vector(0)) != 1
      for: 5m
      labels:
        kafka_cluster: {{ include "kafka-k8s.kafka.fullname" . | quote }}
        namespace: {{ .Release.Namespace | quote }}
        severity: critical
    - alert: KafkaControllersMissing
      annotations:
        description: {{ printf "Check the controller pods: kubectl -n %s get pods -l app.kubernetes.io/instance=%s" .Release.Namespace (include "kafka-k8s.kafka.fullname" .) | quote }}
        summary: {{ printf "Prometheus sees only {{ $value }} of %d controllers. Without a majority, Kafka cannot change topics or elect partition leaders." (int .Values.controller.replicaCount) | quote }}
      expr: |
        (count(kafka_controller_kafkacontroller_activecontrollercount{namespace="{{ .Release.Namespace }}",pod=~"{{ include "kafka-k8s.kafka.fullname" . }}-controller-[0-9]+"}) or vector(0)) < {{ int .Values.controller.replicaCount }}
      for: 15m
      labels:
        kafka_cluster: {{ include "kafka-k8s.kafka.fullname" . | quote }}
        namespace: {{ .Release.Namespace | quote }}
        severity: warning
    - alert: KafkaQuorumLag
      annotations:
        description: "Check the pod's log, and check that the pod can connect to the controllers."
        summary: "{{ "{{" }} $labels.pod }} is {{ "{{" }} $value }} metadata records behind the other pods."
      expr: |
        scalar(max(kafka_server_raft_high_watermark{namespace="{{ .Release.Namespace }}",pod=~"{{ include "kafka-k8s.kafka.fullname" . }}-controller-[0-9]+|{{ include "kafka-k8s.kafka.fullname" . }}-broker-[0-9]+"})) - kafka_server_raft_high_watermark{namespace="{{ .Release.Namespace }}",pod=~"{{ include "kafka-k8s.kafka.fullname" . }}-controller-[0-9]+|{{ include "kafka-k8s.kafka.fullname" . }}-broker-[0-9]+"} > 600
      for: 5m
      labels:
        kafka_cluster: {{ include "kafka-k8s.kafka.fullname" . | quote }}
        namespace: {{ .Release.Namespace | quote }}
        severity: warning
    {{- else }}
    - alert: KafkaUncleanLeaderElection
      annotations:
        description: "Turn off unclean.leader.election.enable, and compare the records from the last few minutes with their source."
        summary: "An out-of-sync replica became a partition leader, so records may have been lost."
      expr: |
        increase(kafka_controller_controllerstats_uncleanleaderelections_total{namespace="{{ .Release.Namespace }}",pod=~"{{ include "kafka-k8s.kafka.fullname" . }}-broker-[0-9]+"}[10m]) > 0
      for: 1m
      labels:
        kafka_cluster: {{ include "kafka-k8s.kafka.fullname" . | quote }}
        namespace: {{ .Release.Namespace | quote }}
        severity: critical
    - alert: KafkaNoActiveController
      annotations:
        description: {{ printf "Check that a majority of the controllers are running: kubectl -n %s get pods -l app.kubernetes.io/instance=%s" .Release.Namespace (include "kafka-k8s.kafka.fullname" .) | quote }}
        summary: "There are {{ "{{" }} $value }} active controllers instead of one, so Kafka cannot change topics or elect partition leaders."
      expr: |
        (sum(kafka_controller_kafkacontroller_activecontrollercount{namespace="{{ .Release.Namespace }}",pod=~"{{ include "kafka-k8s.kafka.fullname" . }}-broker-[0-9]+"}) or vector(0)) != 1
      for: 5m
      labels:
        kafka_cluster: {{ include "kafka-k8s.kafka.fullname" . | quote }}
        namespace: {{ .Release.Namespace | quote }}
        severity: critical
    - alert: KafkaQuorumLag
      annotations:
        description: "Check the pod's log, and check that the pod can connect to the controllers."
        summary: "{{ "{{" }} $labels.pod }} is {{ "{{" }} $value }} metadata records behind the other pods."
      expr: |
        scalar(max(kafka_server_raft_high_watermark{namespace="{{ .Release.Namespace }}",pod=~"{{ include "kafka-k8s.kafka.fullname" . }}-broker-[0-9]+"})) - kafka_server_raft_high_watermark{namespace="{{ .Release.Namespace }}",pod=~"{{ include "kafka-k8s.kafka.fullname" . }}-broker-[0-9]+"} > 600
      for: 5m
      labels:
        kafka_cluster: {{ include "kafka-k8s.kafka.fullname" . | quote }}
        namespace: {{ .Release.Namespace | quote }}
        severity: warning
    {{- end }}
    - alert: KafkaBrokersMissing
      annotations:
        description: {{ printf "Check the broker pods: kubectl -n %s get pods -l app.kubernetes.io/instance=%s" .Release.Namespace (include "kafka-k8s.kafka.fullname" .) | quote }}
        summary: {{ printf "Prometheus sees only {{ $value }} of %d running brokers." (int .Values.replicaCount) | quote }}
      expr: |
        (count(kafka_server_kafkaserver_brokerstate{namespace="{{ .Release.Namespace }}",pod=~"{{ include "kafka-k8s.kafka.fullname" . }}-broker-[0-9]+"} == 3) or vector(0)) < {{ int .Values.replicaCount }}
      for: 15m
      labels:
        kafka_cluster: {{ include "kafka-k8s.kafka.fullname" . | quote }}
        namespace: {{ .Release.Namespace | quote }}
        severity: warning
    {{- if .Values.controller.enabled }}
    - alert: KafkaRequestHandlersBusy
      annotations:
        description: "Add brokers, or give them more CPU. If the CPU is not busy, raise num.io.threads."
        summary: "The request handlers of {{ "{{" }} $labels.pod }} are idle for only {{ "{{" }} $value | humanizePercentage }} of the time."
      expr: |
        kafka_server_kafkarequesthandlerpool_requesthandleravgidlepercent{namespace="{{ .Release.Namespace }}",pod=~"{{ include "kafka-k8s.kafka.fullname" . }}-broker-[0-9]+"} < 0.2
      for: 30m
      labels:
        kafka_cluster: {{ include "kafka-k8s.kafka.fullname" . | quote }}
        namespace: {{ .Release.Namespace | quote }}
        severity: warning
    {{- else }}
    - alert: KafkaRequestHandlersBusy
      annotations:
        description: "Add brokers, or give them more CPU. If the CPU is not busy, raise num.io.threads."
        summary: "The request handlers of {{ "{{" }} $labels.pod }} are idle for only {{ "{{" }} $value | humanizePercentage }} of the time."
      expr: |
        (kafka_server_kafkarequesthandlerpool_brokerrequesthandleravgidlepercent{namespace="{{ .Release.Namespace }}",pod=~"{{ include "kafka-k8s.kafka.fullname" . }}-broker-[0-9]+"} or on (pod) clamp_min(sum by (pod) (kafka_server_kafkarequesthandlerpool_requesthandleravgidlepercent{namespace="{{ .Release.Namespace }}",pod=~"{{ include "kafka-k8s.kafka.fullname" . }}-broker-[0-9]+"}) - count by (pod) (kafka_controller_kafkacontroller_activecontrollercount{namespace="{{ .Release.Namespace }}",pod=~"{{ include "kafka-k8s.kafka.fullname" . }}-broker-[0-9]+"}), 0) or on (pod) sum by (pod) (kafka_server_kafkarequesthandlerpool_requesthandleravgidlepercent{namespace="{{ .Release.Namespace }}",pod=~"{{ include "kafka-k8s.kafka.fullname" . }}-broker-[0-9]+"})) < 0.2
      for: 30m
      labels:
        kafka_cluster: {{ include "kafka-k8s.kafka.fullname" . | quote }}
        namespace: {{ .Release.Namespace | quote }}
        severity: warning
    {{- end }}
    - alert: KafkaDiskFills
      annotations:
        description: "Increase the volume size in the cluster's description, or shorten the retention."
        summary: "The volume of {{ "{{" }} $labels.pod }} is almost full, or will be full within three days. Kafka stops when the volume is full."
      expr: |
        sum by (pod) (kafka_partition_size_bytes{namespace="{{ .Release.Namespace }}",pod=~"{{ include "kafka-k8s.kafka.fullname" . }}-broker-[0-9]+"}) > 0.9 * {{ include "kafka-k8s.kafka.bytes" .Values.storage.size }} or (sum by (pod) (kafka_partition_size_bytes{namespace="{{ .Release.Namespace }}",pod=~"{{ include "kafka-k8s.kafka.fullname" . }}-broker-[0-9]+"}) > 0.6 * {{ include "kafka-k8s.kafka.bytes" .Values.storage.size }} and predict_linear(sum by (pod) (kafka_partition_size_bytes{namespace="{{ .Release.Namespace }}",pod=~"{{ include "kafka-k8s.kafka.fullname" . }}-broker-[0-9]+"})[6h:5m], 259200) > {{ include "kafka-k8s.kafka.bytes" .Values.storage.size }})
      for: 30m
      labels:
        kafka_cluster: {{ include "kafka-k8s.kafka.fullname" . | quote }}
        namespace: {{ .Release.Namespace | quote }}
        severity: warning
    {{- if .Values.companions.kafkaExporter.enabled }}
    - alert: KafkaConsumerBehind
      annotations:
        description: "Check that the group's consumers are running, and add more if needed. If the group is no longer used, delete it with kafka-consumer-groups.sh."
        summary: "The consumer group {{ "{{" }} $labels.consumergroup }} is more than ten minutes behind in {{ "{{" }} $labels.topic }}."
      expr: |
        max by (consumergroup, topic) ((kafka_consumergroup_lag{namespace="{{ .Release.Namespace }}",pod=~"{{ include "kafka-k8s.kafka.fullname" . }}-kafka-exporter-.+"} > 1) / rate(kafka_consumergroup_current_offset{namespace="{{ .Release.Namespace }}",pod=~"{{ include "kafka-k8s.kafka.fullname" . }}-kafka-exporter-.+"}[10m])) > 600
      for: 15m
      labels:
        kafka_cluster: {{ include "kafka-k8s.kafka.fullname" . | quote }}
        namespace: {{ .Release.Namespace | quote }}
        severity: warning
    {{- end }}
    {{- /* Certificates from cert-manager */}}
    {{- if and .Values.tls.enabled (not .Values.tls.generated) (not .Values.tls.existingSecret) }}
    - alert: KafkaCertificateExpires
      annotations:
        description: {{ printf "Check why the renewal fails: kubectl -n %s describe certificates" .Release.Namespace | quote }}
        summary: "The certificate {{ "{{" }} $labels.name }} expires in {{ "{{" }} $value | humanizeDuration }} and has not been renewed."
      expr: |
        (certmanager_certificate_expiration_timestamp_seconds{namespace="{{ .Release.Namespace }}",name=~"{{ include "kafka-k8s.kafka.fullname" . }}-tls"} or certmanager_certificate_expiration_timestamp_seconds{exported_namespace="{{ .Release.Namespace }}",name=~"{{ include "kafka-k8s.kafka.fullname" . }}-tls"}) - time() < 1209600
      for: "1h"
      labels:
        kafka_cluster: {{ include "kafka-k8s.kafka.fullname" . | quote }}
        namespace: {{ .Release.Namespace | quote }}
        severity: critical
    {{- end }}
    {{- /* Dedicated controllers, certificates from cert-manager */}}
    {{- if and .Values.controller.enabled (and .Values.tls.enabled (not .Values.tls.generated) (not .Values.tls.existingSecret)) }}
    - alert: KafkaKeepsOldCertificate
      annotations:
        description: "Search the pod's log for certificates.sh, and restart the pod before the old certificate expires."
        summary: "Kafka in {{ "{{" }} $labels.pod }} has not restarted since the certificate was renewed, so it still uses the old certificate."
      expr: |
        jvm_start_time_seconds{namespace="{{ .Release.Namespace }}",pod=~"{{ include "kafka-k8s.kafka.fullname" . }}-controller-[0-9]+|{{ include "kafka-k8s.kafka.fullname" . }}-broker-[0-9]+"} < scalar(max(certmanager_certificate_not_before_timestamp_seconds{namespace="{{ .Release.Namespace }}",name="{{ include "kafka-k8s.kafka.fullname" . }}-tls"} or certmanager_certificate_not_before_timestamp_seconds{exported_namespace="{{ .Release.Namespace }}",name="{{ include "kafka-k8s.kafka.fullname" . }}-tls"}) < time() - 691200)
      for: "1h"
      labels:
        kafka_cluster: {{ include "kafka-k8s.kafka.fullname" . | quote }}
        namespace: {{ .Release.Namespace | quote }}
        severity: warning
    {{- end }}
    {{- /* Certificates from cert-manager, dedicated controllers */}}
    {{- if and (and .Values.tls.enabled (not .Values.tls.generated) (not .Values.tls.existingSecret)) (not .Values.controller.enabled) }}
    - alert: KafkaKeepsOldCertificate
      annotations:
        description: "Search the pod's log for certificates.sh, and restart the pod before the old certificate expires."
        summary: "Kafka in {{ "{{" }} $labels.pod }} has not restarted since the certificate was renewed, so it still uses the old certificate."
      expr: |
        jvm_start_time_seconds{namespace="{{ .Release.Namespace }}",pod=~"{{ include "kafka-k8s.kafka.fullname" . }}-broker-[0-9]+"} < scalar(max(certmanager_certificate_not_before_timestamp_seconds{namespace="{{ .Release.Namespace }}",name="{{ include "kafka-k8s.kafka.fullname" . }}-tls"} or certmanager_certificate_not_before_timestamp_seconds{exported_namespace="{{ .Release.Namespace }}",name="{{ include "kafka-k8s.kafka.fullname" . }}-tls"}) < time() - 691200)
      for: "1h"
      labels:
        kafka_cluster: {{ include "kafka-k8s.kafka.fullname" . | quote }}
        namespace: {{ .Release.Namespace | quote }}
        severity: warning
    {{- end }}
    {{- /* Generated certificates */}}
    {{- if include "kafka-k8s.kafka.generatesCertificates" . }}
    - alert: KafkaCertificateRenewalFails
      annotations:
        description: {{ printf "Read the log of its last run: kubectl -n %s logs -l app.kubernetes.io/component=certs" .Release.Namespace | quote }}
        summary: "The CronJob that renews the certificate has not succeeded for {{ "{{" }} $value | humanizeDuration }}."
      expr: |
        time() - (max(kube_cronjob_status_last_successful_time{namespace="{{ .Release.Namespace }}",cronjob="{{ include "kafka-k8s.kafka.fullname" . }}-certs"}) or max(kube_cronjob_created{namespace="{{ .Release.Namespace }}",cronjob="{{ include "kafka-k8s.kafka.fullname" . }}-certs"})) > 1209600
      for: "1h"
      labels:
        kafka_cluster: {{ include "kafka-k8s.kafka.fullname" . | quote }}
        namespace: {{ .Release.Namespace | quote }}
        severity: warning
    {{- end }}
    {{- /* Dedicated controllers, generated certificates */}}
    {{- if and .Values.controller.enabled (include "kafka-k8s.kafka.generatesCertificates" .) }}
    - alert: KafkaKeepsOldCertificate
      annotations:
        description: "Search the pod's log for certificates.sh, and restart the pod before the old certificate expires."
        summary: "Kafka in {{ "{{" }} $labels.pod }} has not restarted since the certificate was renewed, so it still uses the old certificate."
      expr: |
        time() - jvm_start_time_seconds{namespace="{{ .Release.Namespace }}",pod=~"{{ include "kafka-k8s.kafka.fullname" . }}-controller-[0-9]+|{{ include "kafka-k8s.kafka.fullname" . }}-broker-[0-9]+"} > 17280000
      for: "1h"
      labels:
        kafka_cluster: {{ include "kafka-k8s.kafka.fullname" . | quote }}
        namespace: {{ .Release.Namespace | quote }}
        severity: warning
    {{- end }}
    {{- /* Generated certificates, dedicated controllers */}}
    {{- if and (include "kafka-k8s.kafka.generatesCertificates" .) (not .Values.controller.enabled) }}
    - alert: KafkaKeepsOldCertificate
      annotations:
        description: "Search the pod's log for certificates.sh, and restart the pod before the old certificate expires."
        summary: "Kafka in {{ "{{" }} $labels.pod }} has not restarted since the certificate was renewed, so it still uses the old certificate."
      expr: |
        time() - jvm_start_time_seconds{namespace="{{ .Release.Namespace }}",pod=~"{{ include "kafka-k8s.kafka.fullname" . }}-broker-[0-9]+"} > 17280000
      for: "1h"
      labels:
        kafka_cluster: {{ include "kafka-k8s.kafka.fullname" . | quote }}
        namespace: {{ .Release.Namespace | quote }}
        severity: warning
    {{- end }}
    {{- if .Values.tls.enabled }}
    - alert: KafkaServedCertificateExpires
      annotations:
        description: "Check that the Secret has a renewed certificate. Search the pod's log for certificates.sh, and restart the pod before the old certificate expires."
        summary: "The certificate that {{ "{{" }} $labels.instance }} serves expires in {{ "{{" }} $value | humanizeDuration }}."
      expr: |
        probe_ssl_earliest_cert_expiry{namespace="{{ .Release.Namespace }}",job="{{ include "kafka-k8s.kafka.fullname" . }}-certificates"} - time() < 1209600
      for: "1h"
      labels:
        kafka_cluster: {{ include "kafka-k8s.kafka.fullname" . | quote }}
        namespace: {{ .Release.Namespace | quote }}
        severity: critical
    {{- end }}
{{- end }}
