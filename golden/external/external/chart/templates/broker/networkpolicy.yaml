{{ include "kafka-k8s.external.values" . -}}
{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "kafka-k8s.external.fullname" . }}-broker
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.external.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.external.broker.labels" . | nindent 4 }}
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: {{ include "kafka-k8s.external.fullname" . | quote }}
          app.kubernetes.io/name: kafka
    ports:
    - port: replication-tls
      protocol: TCP
  - ports:
    - port: client
      protocol: TCP
    {{- /* Peers of the listener client */}}
    {{- if .Values.listeners.client.peers }}
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: {{ include "kafka-k8s.external.fullname" . | quote }}
          app.kubernetes.io/name: kafka
    {{- include "kafka-k8s.external.yaml" .Values.listeners.client.peers | nindent 4 }}
    {{- end }}
  - ports:
    - port: office
      protocol: TCP
    {{- /* Peers of the listener office */}}
    {{- if .Values.listeners.office.peers }}
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: {{ include "kafka-k8s.external.fullname" . | quote }}
          app.kubernetes.io/name: kafka
    {{- include "kafka-k8s.external.yaml" .Values.listeners.office.peers | nindent 4 }}
    {{- end }}
  - ports:
    - port: public
      protocol: TCP
    {{- /* Peers of the listener public */}}
    {{- if .Values.listeners.public.peers }}
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: {{ include "kafka-k8s.external.fullname" . | quote }}
          app.kubernetes.io/name: kafka
    {{- include "kafka-k8s.external.yaml" .Values.listeners.public.peers | nindent 4 }}
    {{- end }}
  - ports:
    - port: partners
      protocol: TCP
    {{- /* Peers of the listener partners */}}
    {{- if .Values.listeners.partners.peers }}
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: {{ include "kafka-k8s.external.fullname" . | quote }}
          app.kubernetes.io/name: kafka
    {{- include "kafka-k8s.external.yaml" .Values.listeners.partners.peers | nindent 4 }}
    {{- end }}
  podSelector:
    matchLabels:
      {{- include "kafka-k8s.external.broker.selectorLabels" . | nindent 6 }}
  policyTypes:
  - Ingress
{{- end }}
