{{ include "kafka-k8s.fast.values" . -}}
{{- range .Values.extraObjects }}
---
{{ include "kafka-k8s.fast.yaml" . }}
{{- end }}
