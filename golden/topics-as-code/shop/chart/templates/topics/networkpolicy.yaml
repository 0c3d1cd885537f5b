{{ include "kafka-k8s.shop.values" . -}}
{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "kafka-k8s.shop.fullname" . }}-topics
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.shop.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.shop.topics.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "kafka-k8s.shop.topics.selectorLabels" . | nindent 6 }}
  policyTypes:
  - Ingress
{{- end }}
