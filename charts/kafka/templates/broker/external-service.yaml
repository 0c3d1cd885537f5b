{{ include "kafka-k8s.kafka.values" . -}}
{{- /* Access from outside, type of the access from outside */}}
{{- if and .Values.externalAccess.enabled (eq .Values.externalAccess.type "LoadBalancer") }}
{{- range $i := until (int .Values.replicaCount) }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" $ }}-broker-{{ $i }}-external
  namespace: {{ $.Release.Namespace | quote }}
  annotations:
    external-dns.alpha.kubernetes.io/hostname: {{ printf "%s-broker-%d.%s" (include "kafka-k8s.kafka.fullname" $) $i $.Values.externalAccess.domain | quote }}
    {{- include "kafka-k8s.kafka.entries" (list 4 $.Values.commonAnnotations $.Values.externalAccess.annotations) }}
  labels:
    {{- include "kafka-k8s.kafka.broker.labels" $ | nindent 4 }}
spec:
  externalTrafficPolicy: Local
  {{- /* Addresses that may connect */}}
  {{- if include "kafka-k8s.kafka.sourceRanges" $.Values.externalAccess.peers | fromJsonArray }}
  loadBalancerSourceRanges:
  {{- range include "kafka-k8s.kafka.sourceRanges" $.Values.externalAccess.peers | fromJsonArray }}
  - {{ . | quote }}
  {{- end }}
  {{- end }}
  ports:
  - name: external
    port: {{ int $.Values.externalAccess.port }}
    protocol: TCP
    targetPort: external
  publishNotReadyAddresses: true
  selector:
    {{- include "kafka-k8s.kafka.broker.selectorLabels" $ | nindent 4 }}
    statefulset.kubernetes.io/pod-name: {{ include "kafka-k8s.kafka.fullname" $ }}-broker-{{ $i }}
  type: LoadBalancer
{{- end }}
{{- end }}
