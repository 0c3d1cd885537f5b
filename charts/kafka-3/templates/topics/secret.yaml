{{ include "kafka-k8s.kafka.values" . -}}
{{- range $name, $value := include "kafka-k8s.kafka.credentials" . | mustFromJson }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name | quote }}
  namespace: {{ $value | quote }}
  annotations:
    argocd.argoproj.io/sync-options: "Delete=false"
    {{- include "kafka-k8s.kafka.entries" (list 4 $.Values.commonAnnotations (dict "kustomize.toolkit.fluxcd.io/ssa" "Merge")) }}
  labels:
    {{- include "kafka-k8s.kafka.topics.labels" $ | nindent 4 }}
type: Opaque
{{- end }}
