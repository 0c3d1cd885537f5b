{{ include "kafka-k8s.kafka.values" . -}}
{{- /* NetworkPolicies, generated certificates */}}
{{- if and .Values.networkPolicy.enabled (include "kafka-k8s.kafka.generatesCertificates" .) }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" . }}-certs
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    app.kubernetes.io/component: certs
    app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    app.kubernetes.io/name: kafka
    helm.sh/chart: {{ include "kafka-k8s.kafka.chart" . }}
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonLabels) }}
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: certs
      app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
      app.kubernetes.io/name: kafka
  policyTypes:
  - Ingress
{{- end }}
