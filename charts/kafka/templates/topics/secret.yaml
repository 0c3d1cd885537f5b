{{ include "kafka-k8s.kafka.values" . -}}
{{- range include "kafka-k8s.kafka.credentials" . | fromJsonArray | sortAlpha }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ . | quote }}
  namespace: {{ $.Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if $.Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 $.Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.kafka.topics.labels" $ | nindent 4 }}
type: Opaque
{{- end }}
