{{ include "kafka-k8s.external.values" . -}}
{{- range $i := until (int .Values.replicaCount) }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "kafka-k8s.external.fullname" $ }}-broker-{{ $i }}-public
  namespace: {{ $.Release.Namespace | quote }}
  annotations:
    external-dns.alpha.kubernetes.io/hostname: {{ printf "%s-broker-%d.%s" (include "kafka-k8s.external.fullname" $) $i $.Values.listeners.public.domain | quote }}
    {{- if not (hasKey (include "kafka-k8s.external.entries" (list 4 $.Values.commonAnnotations $.Values.listeners.public.annotations) | include "kafka-k8s.external.validYaml" | fromYaml) "external-dns.kubernetes.io/hostname") }}
    external-dns.kubernetes.io/hostname: {{ printf "%s-broker-%d.%s" (include "kafka-k8s.external.fullname" $) $i $.Values.listeners.public.domain | quote }}
    {{- end }}
    {{- include "kafka-k8s.external.entries" (list 4 $.Values.commonAnnotations $.Values.listeners.public.annotations) }}
  labels:
    {{- include "kafka-k8s.external.broker.labels" $ | nindent 4 }}
spec:
  externalTrafficPolicy: Local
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
  {{- /* Addresses that may connect */}}
  {{- if include "kafka-k8s.external.sourceRanges" $.Values.listeners.public.peers | mustFromJson }}
  loadBalancerSourceRanges:
  {{- range include "kafka-k8s.external.sourceRanges" $.Values.listeners.public.peers | mustFromJson }}
  - {{ . | quote }}
  {{- end }}
  {{- end }}
  ports:
  - name: public
    {{- /* Service mesh with sidecars */}}
    {{- if list "istio-sidecar" "linkerd" | has $.Values.serviceMesh }}
    appProtocol: tcp
    {{- end }}
    port: 9096
    protocol: TCP
    targetPort: public
  publishNotReadyAddresses: true
  selector:
    {{- include "kafka-k8s.external.broker.selectorLabels" $ | nindent 4 }}
    statefulset.kubernetes.io/pod-name: {{ include "kafka-k8s.external.fullname" $ }}-broker-{{ $i }}
  type: LoadBalancer
{{- end }}
