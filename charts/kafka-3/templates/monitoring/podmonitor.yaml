{{ include "kafka-k8s.kafka.values" . -}}
{{- if .Values.metrics.podMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    app.kubernetes.io/component: monitoring
    app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    app.kubernetes.io/name: kafka
    helm.sh/chart: {{ include "kafka-k8s.kafka.chart" . }}
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonLabels .Values.metrics.labels) }}
spec:
  podMetricsEndpoints:
  - port: metrics
  selector:
    matchLabels:
      app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
      app.kubernetes.io/name: kafka
{{- end }}
