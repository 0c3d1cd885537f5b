{{ include "kafka-k8s.payments.values" . -}}
{{- /* NetworkPolicies for a service mesh */}}
{{- if and .Values.networkPolicy.enabled (ne .Values.serviceMesh "none") }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "kafka-k8s.payments.fullname" . }}-broker.mesh
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.payments.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.payments.broker.labels" . | nindent 4 }}
spec:
  ingress:
  -
    {{- /* Service mesh */}}
    {{- if eq .Values.serviceMesh "istio-ambient" }}
    from:
    - ipBlock:
        cidr: "169.254.7.127/32"
    - ipBlock:
        cidr: fd16:9254:7127:1337:ffff:ffff:ffff:ffff/128
    {{- else }}
    ports:
    {{- if eq .Values.serviceMesh "istio-sidecar" }}
    - port: 15020
      protocol: TCP
    - port: 15090
      protocol: TCP
    {{- end }}
    {{- if eq .Values.serviceMesh "linkerd" }}
    - port: 4191
      protocol: TCP
    {{- end }}
    {{- end }}
  {{- /* Service mesh */}}
  {{- if ne .Values.serviceMesh "istio-sidecar" }}
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: {{ include "kafka-k8s.payments.fullname" . | quote }}
          app.kubernetes.io/name: kafka
    ports:
    - protocol: TCP
      {{- if eq .Values.serviceMesh "istio-ambient" }}
      port: 15008
      {{- else }}
      port: 4143
      {{- end }}
  - ports:
    - protocol: TCP
      {{- if eq .Values.serviceMesh "istio-ambient" }}
      port: 15008
      {{- else }}
      port: 4143
      {{- end }}
    {{- /* Peers of the listener client */}}
    {{- if .Values.listeners.client.peers }}
    from:
    {{- include "kafka-k8s.payments.yaml" .Values.listeners.client.peers | nindent 4 }}
    {{- end }}
  {{- end }}
  podSelector:
    matchLabels:
      {{- include "kafka-k8s.payments.broker.selectorLabels" . | nindent 6 }}
  policyTypes:
  - Ingress
{{- end }}
