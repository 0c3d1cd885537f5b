{{ include "kafka-k8s.kafka.values" . -}}
{{- if .Values.companions.kafbatUi.enabled }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" . }}-kafbat-ui
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    app.kubernetes.io/component: kafbat-ui
    app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    app.kubernetes.io/name: kafka
    helm.sh/chart: {{ include "kafka-k8s.kafka.chart" . }}
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonLabels) }}
data:
  kafbat-ui.yaml: |
    {{- include "kafka-k8s.kafka.kafbat-ui.kafbat-ui.yaml" . | nindent 4 }}
{{- end }}
