{{ include "kafka-k8s.kafka.values" . -}}
{{- /* Topics */}}
{{- if .Values.topics }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" . }}-topics
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.kafka.topics.labels" . | nindent 4 }}
data:
  {{- include "kafka-k8s.kafka.entries" (list 2 (include "kafka-k8s.kafka.topics" . | mustFromJson)) }}
{{- end }}
