{{ include "kafka-k8s.external.values" . -}}
{{- /* Topics */}}
{{- if .Values.topics }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "kafka-k8s.external.fullname" . }}-topics
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.external.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.external.topics.labels" . | nindent 4 }}
data:
  {{- include "kafka-k8s.external.entries" (list 2 (include "kafka-k8s.external.topics" . | mustFromJson)) }}
{{- end }}
