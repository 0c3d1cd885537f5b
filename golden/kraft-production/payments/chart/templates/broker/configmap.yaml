{{ include "kafka-k8s.payments.values" . -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "kafka-k8s.payments.fullname" . }}-broker-config
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.payments.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.payments.broker.labels" . | nindent 4 }}
binaryData:
  node.jar: {{ (get .Subcharts "kafka-k8s-programs").Files.Get "files/node.jar.base64" | required "charts/kafka-k8s-programs/files/node.jar.base64 is missing. Copy the whole folder of the chart, and let no .helmignore leave this file out" }}
data:
  facts.properties: |
    {{- include "kafka-k8s.payments.broker.facts.properties" . | nindent 4 }}
  functions.sh: |
    {{- include "kafka-k8s.payments.broker.functions.sh" . | nindent 4 }}
  guard.sh: |
    {{- include "kafka-k8s.payments.broker.guard.sh" . | nindent 4 }}
  {{- if .Values.metrics.enabled }}
  jmx-exporter.yaml: |
    {{- include "kafka-k8s.payments.controller.jmx-exporter.yaml" . | nindent 4 }}
  {{- end }}
  log4j2.yaml: |
    {{- include "kafka-k8s.payments.files.log4j2.yaml" . | nindent 4 }}
  ready.sh: |
    {{- include "kafka-k8s.payments.broker.ready.sh" . | nindent 4 }}
  refuse-copy.sh: |
    {{- include "kafka-k8s.payments.broker.refuse-copy.sh" . | nindent 4 }}
  server.properties: |
    {{- include "kafka-k8s.payments.broker.server.properties" . | nindent 4 }}
  start.sh: |
    {{- include "kafka-k8s.payments.broker.start.sh" . | nindent 4 }}
  stop.sh: |
    {{- include "kafka-k8s.payments.broker.stop.sh" . | nindent 4 }}
