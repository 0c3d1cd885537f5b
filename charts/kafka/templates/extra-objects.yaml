{{ include "kafka-k8s.kafka.values" . -}}
{{- range .Values.extraObjects }}
---
{{ toYaml . }}
{{- end }}
