{{ include "kafka-k8s.payments.values" . -}}
{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "kafka-k8s.payments.fullname" . }}-broker
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.payments.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.payments.broker.labels" . | nindent 4 }}
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          {{- include "kafka-k8s.payments.broker.selectorLabels" . | nindent 10 }}
    {{- /* Jobs */}}
    {{- if or .Values.topics .Values.finalizedVersion .Values.rebalancing }}
    - podSelector:
        matchLabels:
          {{- include "kafka-k8s.payments.topics.selectorLabels" . | nindent 10 }}
    {{- end }}
    ports:
    - port: replication
      protocol: TCP
  - ports:
    - port: client
      protocol: TCP
    {{- /* Peers of the listener client */}}
    {{- if .Values.listeners.client.peers }}
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: {{ include "kafka-k8s.payments.fullname" . | quote }}
          app.kubernetes.io/name: kafka
    {{- include "kafka-k8s.payments.yaml" .Values.listeners.client.peers | nindent 4 }}
    {{- end }}
  {{- if .Values.metrics.enabled }}
  - ports:
    - port: metrics
      protocol: TCP
  {{- end }}
  podSelector:
    matchLabels:
      {{- include "kafka-k8s.payments.broker.selectorLabels" . | nindent 6 }}
  policyTypes:
  - Ingress
{{- end }}
