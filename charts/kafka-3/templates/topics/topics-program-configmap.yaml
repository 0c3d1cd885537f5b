{{ include "kafka-k8s.kafka.values" . -}}
{{- /* Jobs */}}
{{- if include "kafka-k8s.kafka.hasJobs" . }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" . }}-topics-program
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.kafka.topics.labels" . | nindent 4 }}
binaryData:
  provisioner.jar: {{ (get .Subcharts "kafka-k8s-programs").Files.Get "files/provisioner.jar.base64" | required "charts/kafka-k8s-programs/files/provisioner.jar.base64 is missing. Copy the whole folder of the chart, and let no .helmignore leave this file out" }}
data:
  {{- if .Values.tls.enabled }}
  admin.properties: |
    {{- include "kafka-k8s.kafka.files.admin.properties" . | nindent 4 }}
  {{- end }}
  {{- /* Finalized version */}}
  {{- if .Values.finalizedVersion }}
  features.properties: |
    version={{ .Values.finalizedVersion }}
    levels=metadata.version=21
  {{- end }}
  log4j.properties: |
    # Rendered by kafka-k8s: to the container's output only.
    log4j.rootLogger=ERROR, stdout
    log4j.appender.stdout=org.apache.log4j.ConsoleAppender
    log4j.appender.stdout.layout=org.apache.log4j.PatternLayout
    log4j.appender.stdout.layout.ConversionPattern=[%d] %p %m (%c)%n
  {{- /* Rebalancing */}}
  {{- if .Values.rebalancing }}
  rebalancing.properties: |
    brokers={{ include "kafka-k8s.kafka.brokerIds" (list . "all") }}
    leaving={{ include "kafka-k8s.kafka.brokerIds" (list . "leaving") }}
    bytes.per.second={{ include "kafka-k8s.kafka.bytes" .Values.rebalancing }}
    offsets.topic.replication.factor={{ include "kafka-k8s.kafka.replicationFactor" (list . "offsets.topic.replication.factor") }}
    transaction.state.log.min.isr={{ include "kafka-k8s.kafka.minInsyncReplicas" (list . "transaction.state.log.min.isr" "transaction.state.log.replication.factor") }}
    transaction.state.log.replication.factor={{ include "kafka-k8s.kafka.replicationFactor" (list . "transaction.state.log.replication.factor") }}
  replicas-job: {{ include "kafka-k8s.kafka.job" (list . "replicas") }}
  {{- end }}
{{- end }}
