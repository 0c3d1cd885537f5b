{{ include "kafka-k8s.kafka.values" . -}}
{{- if .Values.controller.enabled }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" . }}-controller-config
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.kafka.controller.labels" . | nindent 4 }}
binaryData:
  node.jar: {{ (get .Subcharts "kafka-k8s-programs").Files.Get "files/node.jar.base64" | required "charts/kafka-k8s-programs/files/node.jar.base64 is missing. Copy the whole folder of the chart, and let no .helmignore leave this file out" }}
data:
  {{- if .Values.tls.enabled }}
  admin.properties: |
    {{- include "kafka-k8s.kafka.files.admin.properties" . | nindent 4 }}
  certificates.sh: |
    {{- include "kafka-k8s.kafka.controller.certificates.sh" . | nindent 4 }}
  {{- end }}
  facts.properties: |
    {{- include "kafka-k8s.kafka.controller.facts.properties" . | nindent 4 }}
  functions.sh: |
    {{- include "kafka-k8s.kafka.controller.functions.sh" . | nindent 4 }}
  guard.sh: |
    {{- include "kafka-k8s.kafka.controller.guard.sh" . | nindent 4 }}
  {{- if .Values.metrics.enabled }}
  jmx-exporter.yaml: |
    {{- include "kafka-k8s.kafka.controller.jmx-exporter.yaml" . | nindent 4 }}
  {{- end }}
  log4j.properties: |
    {{- include "kafka-k8s.kafka.files.log4j.properties" . | nindent 4 }}
  ready.sh: |
    {{- include "kafka-k8s.kafka.controller.ready.sh" . | nindent 4 }}
  refuse-copy.sh: |
    {{- include "kafka-k8s.kafka.controller.refuse-copy.sh" . | nindent 4 }}
  server.properties: |
    {{- include "kafka-k8s.kafka.controller.server.properties" . | nindent 4 }}
  start.sh: |
    {{- include "kafka-k8s.kafka.controller.start.sh" . | nindent 4 }}
  stop.sh: |
    {{- include "kafka-k8s.kafka.controller.stop.sh" . | nindent 4 }}
{{- end }}
