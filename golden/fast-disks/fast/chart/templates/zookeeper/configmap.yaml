{{ include "kafka-k8s.fast.values" . -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "kafka-k8s.fast.fullname" . }}-zookeeper-config
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.fast.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.fast.zookeeper.labels" . | nindent 4 }}
data:
  facts.properties: |
    {{- include "kafka-k8s.fast.zookeeper.facts.properties" . | nindent 4 }}
  functions.sh: |
    {{- include "kafka-k8s.fast.zookeeper.functions.sh" . | nindent 4 }}
  refuse-copy.sh: |
    {{- include "kafka-k8s.fast.zookeeper.refuse-copy.sh" . | nindent 4 }}
  start.sh: |
    {{- include "kafka-k8s.fast.zookeeper.start.sh" . | nindent 4 }}
  stop.sh: |
    {{- include "kafka-k8s.fast.zookeeper.stop.sh" . | nindent 4 }}
  zoo.cfg: |
    {{- include "kafka-k8s.fast.zookeeper.zoo.cfg" . | nindent 4 }}
