{{ include "kafka-k8s.kafka.values" . -}}
{{- if and .Values.controller.enabled .Values.podDisruptionBudget.enabled }}
apiVersion: policy/v1
kind: PodDisruptionBudget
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
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "kafka-k8s.kafka.controller.selectorLabels" . | nindent 6 }}
  unhealthyPodEvictionPolicy: IfHealthyBudget
{{- end }}
