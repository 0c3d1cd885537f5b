{{ include "kafka-k8s.fast.values" . -}}
{{- /* Topics */}}
{{- if .Values.topics }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "kafka-k8s.fast.fullname" . }}-topics
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.fast.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.fast.topics.labels" . | nindent 4 }}
data:
  {{- include "kafka-k8s.fast.entries" (list 2 (include "kafka-k8s.fast.topics" . | mustFromJson)) }}
{{- end }}
