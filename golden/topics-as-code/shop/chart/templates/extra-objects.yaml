{{ include "kafka-k8s.shop.values" . -}}
{{- range .Values.extraObjects }}
---
{{ include "kafka-k8s.shop.yaml" . }}
{{- end }}
