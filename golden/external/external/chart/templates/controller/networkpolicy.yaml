{{ include "kafka-k8s.external.values" . -}}
{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "kafka-k8s.external.fullname" . }}-controller
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.external.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.external.controller.labels" . | nindent 4 }}
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: {{ include "kafka-k8s.external.fullname" . | quote }}
          app.kubernetes.io/name: kafka
    ports:
    - port: controller-tls
      protocol: TCP
  podSelector:
    matchLabels:
      {{- include "kafka-k8s.external.controller.selectorLabels" . | nindent 6 }}
  policyTypes:
  - Ingress
{{- end }}
