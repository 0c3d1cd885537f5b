{{ include "kafka-k8s.kafka.values" . -}}
{{- range .Values.extraObjects }}
---
{{ include "kafka-k8s.kafka.yaml" . }}
{{- end }}
