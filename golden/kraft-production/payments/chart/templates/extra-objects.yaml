{{ include "kafka-k8s.payments.values" . -}}
{{- range .Values.extraObjects }}
---
{{ include "kafka-k8s.payments.yaml" . }}
{{- end }}
