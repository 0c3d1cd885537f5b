{{ include "kafka-k8s.kafka.values" . -}}
{{- if .Values.networkPolicy.egress.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" . }}.api-server.egress
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    app.kubernetes.io/name: kafka
    helm.sh/chart: {{ include "kafka-k8s.kafka.chart" . }}
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonLabels) }}
spec:
  {{- /* Endpoints of the API server */}}
  {{- if .Values.networkPolicy.egress.apiServer }}
  egress:
  {{- include "kafka-k8s.kafka.yaml" .Values.networkPolicy.egress.apiServer | nindent 2 }}
  {{- end }}
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/component
      operator: In
      values:
      - certs
      - topics
      {{- if .Values.rack.enabled }}
      - broker
      {{- end }}
    matchLabels:
      app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
      app.kubernetes.io/name: kafka
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" . }}.egress
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    app.kubernetes.io/name: kafka
    helm.sh/chart: {{ include "kafka-k8s.kafka.chart" . }}
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonLabels) }}
spec:
  egress:
  - to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
          app.kubernetes.io/name: kafka
  - ports:
    - port: 53
      protocol: UDP
    - port: 53
      protocol: TCP
    - port: 5353
      protocol: UDP
    - port: 5353
      protocol: TCP
    {{- /* DNS servers */}}
    {{- if .Values.networkPolicy.egress.dns }}
    to:
    {{- include "kafka-k8s.kafka.yaml" .Values.networkPolicy.egress.dns | nindent 4 }}
    {{- end }}
  {{- /* Service mesh with sidecars */}}
  {{- if list "istio-sidecar" "linkerd" | has .Values.serviceMesh }}
  - ports:
    {{- /* Service mesh */}}
    {{- if eq .Values.serviceMesh "istio-sidecar" }}
    - port: 15012
      protocol: TCP
    {{- end }}
    {{- /* Service mesh */}}
    {{- if eq .Values.serviceMesh "linkerd" }}
    - port: 4143
      protocol: TCP
    - port: 8080
      protocol: TCP
    - port: 8086
      protocol: TCP
    - port: 8090
      protocol: TCP
    {{- end }}
    to:
    - namespaceSelector:
        matchLabels:
          {{- /* Service mesh */}}
          {{- if eq .Values.serviceMesh "istio-sidecar" }}
          kubernetes.io/metadata.name: istio-system
          {{- else }}
          kubernetes.io/metadata.name: linkerd
          {{- end }}
  {{- end }}
  {{- with .Values.networkPolicy.egress.destinations }}{{ include "kafka-k8s.kafka.yaml" . | nindent 2 }}{{ end }}
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
      app.kubernetes.io/name: kafka
  policyTypes:
  - Egress
{{- end }}
