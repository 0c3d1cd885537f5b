{{ include "kafka-k8s.payments.values" . -}}
{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "kafka-k8s.payments.fullname" . }}-controller
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.payments.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.payments.controller.labels" . | nindent 4 }}
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          {{- include "kafka-k8s.payments.broker.selectorLabels" . | nindent 10 }}
    - podSelector:
        matchLabels:
          {{- include "kafka-k8s.payments.controller.selectorLabels" . | nindent 10 }}
    ports:
    - port: controller
      protocol: TCP
  {{- if .Values.metrics.enabled }}
  - ports:
    - port: metrics
      protocol: TCP
  {{- end }}
  podSelector:
    matchLabels:
      {{- include "kafka-k8s.payments.controller.selectorLabels" . | nindent 6 }}
  policyTypes:
  - Ingress
{{- end }}
