{{ include "kafka-k8s.kafka.values" . -}}
{{- /* Access from outside, type of the access from outside */}}
{{- if and .Values.externalAccess.enabled (eq .Values.externalAccess.type "NodePort") }}
{{- range $i := until (int .Values.replicaCount) }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" $ }}-broker-{{ $i }}-external
  namespace: {{ $.Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if $.Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 $.Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.kafka.broker.labels" $ | nindent 4 }}
spec:
  {{- /* IP families of the Services */}}
  {{- if $.Values.ipFamilies }}
  ipFamilies:
  {{- range $.Values.ipFamilies }}
  - {{ . | quote }}
  {{- end }}
  {{- end }}
  {{- /* IP family policy of the Services */}}
  {{- if $.Values.ipFamilyPolicy }}
  ipFamilyPolicy: {{ $.Values.ipFamilyPolicy | quote }}
  {{- end }}
  ports:
  - name: external
    {{- /* Service mesh with sidecars */}}
    {{- if list "istio-sidecar" "linkerd" | has $.Values.serviceMesh }}
    appProtocol: tcp
    {{- end }}
    nodePort: {{ add (int $.Values.externalAccess.firstNodePort) $i }}
    port: {{ int $.Values.externalAccess.port }}
    protocol: TCP
    targetPort: external
  publishNotReadyAddresses: true
  selector:
    {{- include "kafka-k8s.kafka.broker.selectorLabels" $ | nindent 4 }}
    statefulset.kubernetes.io/pod-name: {{ include "kafka-k8s.kafka.fullname" $ }}-broker-{{ $i }}
  type: NodePort
{{- end }}
{{- end }}
