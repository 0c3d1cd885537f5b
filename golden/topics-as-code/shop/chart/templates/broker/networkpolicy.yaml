{{ include "kafka-k8s.shop.values" . -}}
{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "kafka-k8s.shop.fullname" . }}-broker
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.shop.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.shop.broker.labels" . | nindent 4 }}
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: {{ include "kafka-k8s.shop.fullname" . | quote }}
          app.kubernetes.io/name: kafka
    ports:
    - port: replication-tls
      protocol: TCP
    - port: controller-tls
      protocol: TCP
  - ports:
    - port: client
      protocol: TCP
    {{- /* Peers of the listener client */}}
    {{- if .Values.listeners.client.peers }}
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: {{ include "kafka-k8s.shop.fullname" . | quote }}
          app.kubernetes.io/name: kafka
    {{- include "kafka-k8s.shop.yaml" .Values.listeners.client.peers | nindent 4 }}
    {{- end }}
  podSelector:
    matchLabels:
      {{- include "kafka-k8s.shop.broker.selectorLabels" . | nindent 6 }}
  policyTypes:
  - Ingress
{{- end }}
