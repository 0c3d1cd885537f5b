{{ include "kafka-k8s.external.values" . -}}
{{- range .Values.extraObjects }}
---
{{ include "kafka-k8s.external.yaml" . }}
{{- end }}
