{{ include "kafka-k8s.kafka.values" . -}}
{{- /* Topics or users */}}
{{- if or .Values.topics .Values.finalizedVersion (include "kafka-k8s.kafka.credentials" . | mustFromJson) }}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "kafka-k8s.kafka.job" (list . "topics") }}
  namespace: {{ .Release.Namespace | quote }}
  annotations:
    argocd.argoproj.io/sync-options: "Force=true,Replace=true"
    kustomize.toolkit.fluxcd.io/force: enabled
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations (dict "argocd.argoproj.io/compare-options" "IgnoreExtraneous")) }}
  labels:
    {{- include "kafka-k8s.kafka.topics.labels" . | nindent 4 }}
spec:
  backoffLimit: 2
  template:
    metadata:
      {{- include "kafka-k8s.kafka.topics.podMetadata" . | nindent 6 }}
    spec:
      {{- include "kafka-k8s.kafka.topics.podSpec" . | nindent 6 }}
      containers:
      - args:
        - apply
        {{- include "kafka-k8s.kafka.topics.container" . | nindent 8 }}
{{- end }}
