{{ include "kafka-k8s.kafka.values" . -}}
{{- /* Topics or users */}}
{{- if or .Values.topics .Values.finalizedVersion (include "kafka-k8s.kafka.credentials" . | mustFromJson) }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" . }}-verify
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.kafka.topics.labels" . | nindent 4 }}
spec:
  concurrencyPolicy: Forbid
  jobTemplate:
    metadata:
      labels:
        {{- include "kafka-k8s.kafka.topics.selectorLabels" . | nindent 8 }}
        app.kubernetes.io/managed-by: {{ .Release.Service }}
        {{- include "kafka-k8s.kafka.entries" (list 8 .Values.commonLabels) }}
    spec:
      backoffLimit: 0
      template:
        metadata:
          {{- include "kafka-k8s.kafka.topics.podMetadata" . | nindent 10 }}
        spec:
          {{- include "kafka-k8s.kafka.topics.podSpec" . | nindent 10 }}
          containers:
          - args:
            - verify
            {{- include "kafka-k8s.kafka.topics.container" . | nindent 12 }}
      ttlSecondsAfterFinished: 86400
  schedule: "0 0 1 1 *"
  startingDeadlineSeconds: 3600
  suspend: true
{{- end }}
