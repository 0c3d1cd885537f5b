{{ include "kafka-k8s.shop.values" . -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "kafka-k8s.shop.fullname" . }}-broker-config
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.shop.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.shop.broker.labels" . | nindent 4 }}
binaryData:
  node.jar: {{ (get .Subcharts "kafka-k8s-programs").Files.Get "files/node.jar.base64" | required "charts/kafka-k8s-programs/files/node.jar.base64 is missing. Copy the whole folder of the chart, and let no .helmignore leave this file out" }}
data:
  admin.properties: |
    {{- include "kafka-k8s.shop.files.admin.properties" . | nindent 4 }}
  certificates.sh: |
    {{- include "kafka-k8s.shop.broker.certificates.sh" . | nindent 4 }}
  facts.properties: |
    {{- include "kafka-k8s.shop.broker.facts.properties" . | nindent 4 }}
  functions.sh: |
    {{- include "kafka-k8s.shop.broker.functions.sh" . | nindent 4 }}
  guard.sh: |
    {{- include "kafka-k8s.shop.broker.guard.sh" . | nindent 4 }}
  log4j2.yaml: |
    {{- include "kafka-k8s.shop.files.log4j2.yaml" . | nindent 4 }}
  ready.sh: |
    {{- include "kafka-k8s.shop.broker.ready.sh" . | nindent 4 }}
  refuse-copy.sh: |
    {{- include "kafka-k8s.shop.broker.refuse-copy.sh" . | nindent 4 }}
  server.properties: |
    {{- include "kafka-k8s.shop.broker.server.properties" . | nindent 4 }}
  start.sh: |
    {{- include "kafka-k8s.shop.broker.start.sh" . | nindent 4 }}
  stop.sh: |
    {{- include "kafka-k8s.shop.broker.stop.sh" . | nindent 4 }}
