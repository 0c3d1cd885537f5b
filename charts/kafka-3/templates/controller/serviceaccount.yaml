{{ include "kafka-k8s.kafka.values" . -}}
{{- if .Values.controller.enabled }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" . }}-controller
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.kafka.controller.labels" . | nindent 4 }}
automountServiceAccountToken: false
{{- end }}
