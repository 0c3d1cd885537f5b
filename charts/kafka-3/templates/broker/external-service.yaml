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
    external-dns.alpha.kubernetes.io/hostname: {{ index ((include "kafka-k8s.kafka.balancers" $ | mustFromJson).hosts) $i | quote }}
    {{- if not (hasKey (include "kafka-k8s.kafka.entries" (list 4 (index ((include "kafka-k8s.kafka.balancers" $ | mustFromJson).annotations) $i) $.Values.commonAnnotations $.Values.externalAccess.annotations) | include "kafka-k8s.kafka.validYaml" | fromYaml) "external-dns.kubernetes.io/hostname") }}
    external-dns.kubernetes.io/hostname: {{ index ((include "kafka-k8s.kafka.balancers" $ | mustFromJson).hosts) $i | quote }}
    {{- end }}
    {{- include "kafka-k8s.kafka.entries" (list 4 (index ((include "kafka-k8s.kafka.balancers" $ | mustFromJson).annotations) $i) $.Values.commonAnnotations $.Values.externalAccess.annotations) }}
  labels:
    {{- include "kafka-k8s.kafka.broker.labels" $ | nindent 4 }}
    {{- include "kafka-k8s.kafka.entries" (list 4 $.Values.externalAccess.labels) }}
spec:
  {{- /* Node ports of the load balancers */}}
  {{- if not $.Values.externalAccess.allocateLoadBalancerNodePorts }}
  allocateLoadBalancerNodePorts: false
  {{- end }}
  externalTrafficPolicy: {{ $.Values.externalAccess.externalTrafficPolicy }}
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
  {{- /* Class of the load balancers */}}
  {{- if $.Values.externalAccess.loadBalancerClass }}
  loadBalancerClass: {{ $.Values.externalAccess.loadBalancerClass | quote }}
  {{- end }}
  {{- /* Addresses that may connect */}}
  {{- if include "kafka-k8s.kafka.sourceRanges" $.Values.externalAccess.peers | mustFromJson }}
  loadBalancerSourceRanges:
  {{- range include "kafka-k8s.kafka.sourceRanges" $.Values.externalAccess.peers | mustFromJson }}
  - {{ . | quote }}
  {{- end }}
  {{- end }}
  ports:
  - name: external
    {{- /* Service mesh with sidecars */}}
    {{- if list "istio-sidecar" "linkerd" | has $.Values.serviceMesh }}
    appProtocol: tcp
    {{- end }}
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
