{{ include "kafka-k8s.fast.values" . -}}
{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "kafka-k8s.fast.fullname" . }}-zookeeper
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.fast.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.fast.zookeeper.labels" . | nindent 4 }}
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          {{- include "kafka-k8s.fast.broker.selectorLabels" . | nindent 10 }}
    - podSelector:
        matchLabels:
          {{- include "kafka-k8s.fast.zookeeper.selectorLabels" . | nindent 10 }}
    ports:
    - port: client
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          {{- include "kafka-k8s.fast.zookeeper.selectorLabels" . | nindent 10 }}
    ports:
    - port: server
      protocol: TCP
    - port: election
      protocol: TCP
  podSelector:
    matchLabels:
      {{- include "kafka-k8s.fast.zookeeper.selectorLabels" . | nindent 6 }}
  policyTypes:
  - Ingress
{{- end }}
