{{ include "kafka-k8s.kafka.values" . -}}
{{- if and .Values.controller.enabled .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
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
  ingress:
  {{- if .Values.tls.enabled }}
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
          app.kubernetes.io/name: kafka
    ports:
    - port: controller-tls
      protocol: TCP
  {{- else }}
  - from:
    - podSelector:
        matchLabels:
          {{- include "kafka-k8s.kafka.broker.selectorLabels" . | nindent 10 }}
    - podSelector:
        matchLabels:
          {{- include "kafka-k8s.kafka.controller.selectorLabels" . | nindent 10 }}
    ports:
    - port: controller
      protocol: TCP
  {{- end }}
  {{- if .Values.metrics.enabled }}
  - ports:
    - port: metrics
      protocol: TCP
  {{- end }}
  {{- with (include "kafka-k8s.kafka.extras" (list . .Values.controller) | mustFromJson).ingress }}{{ include "kafka-k8s.kafka.yaml" . | nindent 2 }}{{ end }}
  podSelector:
    matchLabels:
      {{- include "kafka-k8s.kafka.controller.selectorLabels" . | nindent 6 }}
  policyTypes:
  - Ingress
{{- end }}
