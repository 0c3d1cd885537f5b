{{ include "kafka-k8s.kafka.values" . -}}
{{- /* Kafka-exporter, NetworkPolicies for a service mesh */}}
{{- if and .Values.companions.kafkaExporter.enabled (and .Values.networkPolicy.enabled (ne .Values.serviceMesh "none")) }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" . }}-kafka-exporter.mesh
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    app.kubernetes.io/component: kafka-exporter
    app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    app.kubernetes.io/name: kafka
    helm.sh/chart: {{ include "kafka-k8s.kafka.chart" . }}
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonLabels) }}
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
  podSelector:
    matchLabels:
      app.kubernetes.io/component: kafka-exporter
      app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
      app.kubernetes.io/name: kafka
  policyTypes:
  - Ingress
{{- end }}
