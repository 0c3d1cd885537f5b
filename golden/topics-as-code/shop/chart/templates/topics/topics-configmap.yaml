{{ include "kafka-k8s.shop.values" . -}}
{{- /* Topics */}}
{{- if .Values.topics }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "kafka-k8s.shop.fullname" . }}-topics
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.shop.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.shop.topics.labels" . | nindent 4 }}
data:
  {{- include "kafka-k8s.shop.entries" (list 2 (include "kafka-k8s.shop.topics" . | mustFromJson)) }}
{{- end }}
