{{ include "kafka-k8s.kafka.values" . -}}
{{- /* NetworkPolicies, Jobs */}}
{{- if and .Values.networkPolicy.enabled (include "kafka-k8s.kafka.hasJobs" .) }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" . }}-topics
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.kafka.topics.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "kafka-k8s.kafka.topics.selectorLabels" . | nindent 6 }}
  policyTypes:
  - Ingress
{{- end }}
