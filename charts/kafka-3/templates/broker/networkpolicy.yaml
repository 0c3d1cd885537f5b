{{ include "kafka-k8s.kafka.values" . -}}
{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" . }}-broker
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.kafka.broker.labels" . | nindent 4 }}
spec:
  ingress:
  {{- if .Values.tls.enabled }}
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
          app.kubernetes.io/name: kafka
    ports:
    - port: replication-tls
      protocol: TCP
    {{- if not .Values.controller.enabled }}
    - port: controller-tls
      protocol: TCP
    {{- end }}
  {{- else }}
  - from:
    - podSelector:
        matchLabels:
          {{- include "kafka-k8s.kafka.broker.selectorLabels" . | nindent 10 }}
    {{- /* Jobs */}}
    {{- if include "kafka-k8s.kafka.hasJobs" . }}
    - podSelector:
        matchLabels:
          {{- include "kafka-k8s.kafka.topics.selectorLabels" . | nindent 10 }}
    {{- end }}
    ports:
    - port: replication
      protocol: TCP
    {{- if not .Values.controller.enabled }}
    - port: controller
      protocol: TCP
    {{- end }}
  {{- end }}
  - ports:
    - port: client
      protocol: TCP
    {{- /* Peers of the listener client */}}
    {{- if .Values.listeners.client.peers }}
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
          app.kubernetes.io/name: kafka
    {{- with include "kafka-k8s.kafka.withApplications" (list .Values.listeners.client.peers (include "kafka-k8s.kafka.clientNamespaces" . | mustFromJson)) | mustFromJson }}{{ include "kafka-k8s.kafka.yaml" . | nindent 4 }}{{ end }}
    {{- end }}
  {{- if .Values.externalAccess.enabled }}
  - ports:
    - port: external
      protocol: TCP
    {{- /* Peers of the listener external */}}
    {{- if .Values.externalAccess.peers }}
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
          app.kubernetes.io/name: kafka
    {{- include "kafka-k8s.kafka.yaml" .Values.externalAccess.peers | nindent 4 }}
    {{- end }}
  {{- end }}
  {{- if .Values.metrics.enabled }}
  - ports:
    - port: metrics
      protocol: TCP
  {{- end }}
  {{- with (include "kafka-k8s.kafka.extras" (list . .Values) | mustFromJson).ingress }}{{ include "kafka-k8s.kafka.yaml" . | nindent 2 }}{{ end }}
  podSelector:
    matchLabels:
      {{- include "kafka-k8s.kafka.broker.selectorLabels" . | nindent 6 }}
  policyTypes:
  - Ingress
{{- end }}
