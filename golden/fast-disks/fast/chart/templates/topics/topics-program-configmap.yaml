{{ include "kafka-k8s.fast.values" . -}}
{{- /* Jobs */}}
{{- if or .Values.topics .Values.rebalancing }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "kafka-k8s.fast.fullname" . }}-topics-program
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.fast.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.fast.topics.labels" . | nindent 4 }}
binaryData:
  provisioner.jar: {{ (get .Subcharts "kafka-k8s-programs").Files.Get "files/provisioner.jar.base64" | required "charts/kafka-k8s-programs/files/provisioner.jar.base64 is missing. Copy the whole folder of the chart, and let no .helmignore leave this file out" }}
data:
  log4j.properties: |
    # Rendered by kafka-k8s: to the container's output only.
    log4j.rootLogger=ERROR, stdout
    log4j.appender.stdout=org.apache.log4j.ConsoleAppender
    log4j.appender.stdout.layout=org.apache.log4j.PatternLayout
    log4j.appender.stdout.layout.ConversionPattern=[%d] %p %m (%c)%n
  {{- /* Rebalancing */}}
  {{- if .Values.rebalancing }}
  rebalancing.properties: |
    brokers={{ include "kafka-k8s.fast.brokerIds" (list . "all") }}
    leaving={{ include "kafka-k8s.fast.brokerIds" (list . "leaving") }}
    bytes.per.second={{ include "kafka-k8s.fast.bytes" .Values.rebalancing }}
    offsets.topic.replication.factor={{ include "kafka-k8s.fast.replicationFactor" (list . "offsets.topic.replication.factor") }}
    transaction.state.log.min.isr={{ include "kafka-k8s.fast.minInsyncReplicas" (list . "transaction.state.log.min.isr" "transaction.state.log.replication.factor") }}
    transaction.state.log.replication.factor={{ include "kafka-k8s.fast.replicationFactor" (list . "transaction.state.log.replication.factor") }}
  replicas-job: {{ include "kafka-k8s.fast.job" (list . "replicas") }}
  {{- end }}
{{- end }}
