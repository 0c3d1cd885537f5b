{{ include "kafka-k8s.external.values" . -}}
{{- /* Jobs */}}
{{- if or .Values.topics .Values.finalizedVersion .Values.rebalancing }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "kafka-k8s.external.fullname" . }}-topics-program
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.external.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.external.topics.labels" . | nindent 4 }}
binaryData:
  provisioner.jar: {{ (get .Subcharts "kafka-k8s-programs").Files.Get "files/provisioner.jar.base64" | required "charts/kafka-k8s-programs/files/provisioner.jar.base64 is missing. Copy the whole folder of the chart, and let no .helmignore leave this file out" }}
data:
  admin.properties: |
    {{- include "kafka-k8s.external.files.admin.properties" . | nindent 4 }}
  {{- /* Finalized version */}}
  {{- if .Values.finalizedVersion }}
  features.properties: |
    version={{ .Values.finalizedVersion }}
    levels={{ include "kafka-k8s.external.featureLevels" . }}
  {{- end }}
  log4j2.yaml: |
    # Rendered by kafka-k8s: to the container's output only.
    Configuration:
      Appenders:
        Console:
          name: stdout
          PatternLayout:
            pattern: "[%d] %p %m (%c)%n"
      Loggers:
        Root:
          level: ERROR
          AppenderRef:
            ref: stdout
  {{- /* Rebalancing */}}
  {{- if .Values.rebalancing }}
  rebalancing.properties: |
    brokers={{ include "kafka-k8s.external.brokerIds" (list . "all") }}
    leaving={{ include "kafka-k8s.external.brokerIds" (list . "leaving") }}
    bytes.per.second={{ include "kafka-k8s.external.bytes" .Values.rebalancing }}
    offsets.topic.replication.factor={{ include "kafka-k8s.external.replicationFactor" (list . "offsets.topic.replication.factor") }}
    share.coordinator.state.topic.min.isr={{ include "kafka-k8s.external.minInsyncReplicas" (list . "share.coordinator.state.topic.min.isr" "share.coordinator.state.topic.replication.factor") }}
    share.coordinator.state.topic.replication.factor={{ include "kafka-k8s.external.replicationFactor" (list . "share.coordinator.state.topic.replication.factor") }}
    transaction.state.log.min.isr={{ include "kafka-k8s.external.minInsyncReplicas" (list . "transaction.state.log.min.isr" "transaction.state.log.replication.factor") }}
    transaction.state.log.replication.factor={{ include "kafka-k8s.external.replicationFactor" (list . "transaction.state.log.replication.factor") }}
  replicas-job: {{ include "kafka-k8s.external.job" (list . "replicas") }}
  {{- end }}
{{- end }}
