{{ include "kafka-k8s.kafka.values" . -}}
{{- /* Access from outside, type of the access from outside */}}
{{- if and .Values.externalAccess.enabled (eq .Values.externalAccess.type "LoadBalancer") }}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" . }}-bootstrap-external
  namespace: {{ .Release.Namespace | quote }}
  annotations:
    external-dns.alpha.kubernetes.io/hostname: {{ printf "%s-bootstrap.%s" (include "kafka-k8s.kafka.fullname" .) .Values.externalAccess.domain | quote }}
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations .Values.externalAccess.annotations) }}
  labels:
    {{- include "kafka-k8s.kafka.broker.labels" . | nindent 4 }}
spec:
  externalTrafficPolicy: Local
  {{- /* Addresses that may connect */}}
  {{- if include "kafka-k8s.kafka.sourceRanges" .Values.externalAccess.peers | fromJsonArray }}
  loadBalancerSourceRanges:
  {{- range include "kafka-k8s.kafka.sourceRanges" .Values.externalAccess.peers | fromJsonArray }}
  - {{ . | quote }}
  {{- end }}
  {{- end }}
  ports:
  - name: external
    port: {{ int .Values.externalAccess.port }}
    protocol: TCP
    targetPort: external
  selector:
    {{- include "kafka-k8s.kafka.broker.selectorLabels" . | nindent 4 }}
  type: LoadBalancer
{{- end }}
