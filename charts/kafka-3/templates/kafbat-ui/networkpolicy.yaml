{{ include "kafka-k8s.kafka.values" . -}}
{{- if and .Values.networkPolicy.enabled .Values.companions.kafbatUi.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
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
spec:
  {{- /* Peers of kafbat-ui */}}
  {{- if .Values.companions.kafbatUi.peers }}
  ingress:
  - from:
    {{- include "kafka-k8s.kafka.yaml" .Values.companions.kafbatUi.peers | nindent 4 }}
    ports:
    - port: http
      protocol: TCP
  {{- end }}
  podSelector:
    matchLabels:
      app.kubernetes.io/component: kafbat-ui
      app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
      app.kubernetes.io/name: kafka
  policyTypes:
  - Ingress
{{- end }}
