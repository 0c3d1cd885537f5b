{{ include "kafka-k8s.kafka.values" . -}}
{{- /* Generated certificates */}}
{{- if include "kafka-k8s.kafka.generatesCertificates" . }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" . }}-generated-ca
  namespace: {{ .Release.Namespace | quote }}
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    helm.sh/resource-policy: keep
    kustomize.toolkit.fluxcd.io/prune: disabled
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations (dict "kustomize.toolkit.fluxcd.io/ssa" "Merge")) }}
  labels:
    app.kubernetes.io/component: certs
    app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    app.kubernetes.io/name: kafka
    helm.sh/chart: {{ include "kafka-k8s.kafka.chart" . }}
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonLabels) }}
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" . }}-generated-tls
  namespace: {{ .Release.Namespace | quote }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations (dict "kustomize.toolkit.fluxcd.io/ssa" "Merge")) }}
  labels:
    app.kubernetes.io/component: certs
    app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    app.kubernetes.io/name: kafka
    helm.sh/chart: {{ include "kafka-k8s.kafka.chart" . }}
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonLabels) }}
type: Opaque
{{- end }}
