{{ include "kafka-k8s.kafka.values" . -}}
{{- /* ServiceAccount */}}
{{- if .Values.serviceAccount.create }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "kafka-k8s.kafka.serviceAccount" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of the ServiceAccount, annotations of all objects */}}
  {{- if or .Values.serviceAccount.annotations .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.serviceAccount.annotations .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.kafka.broker.labels" . | nindent 4 }}
automountServiceAccountToken: false
{{- end }}
