{{ include "kafka-k8s.kafka.values" . -}}
{{- /* Jobs */}}
{{- if include "kafka-k8s.kafka.hasJobs" . }}
apiVersion: v1
kind: ServiceAccount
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
automountServiceAccountToken: false
{{- end }}
