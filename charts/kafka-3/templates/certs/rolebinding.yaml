{{ include "kafka-k8s.kafka.values" . -}}
{{- /* Generated certificates */}}
{{- if include "kafka-k8s.kafka.generatesCertificates" . }}
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" . }}-certs
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    app.kubernetes.io/component: certs
    app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    app.kubernetes.io/name: kafka
    helm.sh/chart: {{ include "kafka-k8s.kafka.chart" . }}
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonLabels) }}
roleRef:
  kind: Role
  name: {{ include "kafka-k8s.kafka.fullname" . }}-certs
  apiGroup: rbac.authorization.k8s.io
subjects:
- kind: ServiceAccount
  name: {{ include "kafka-k8s.kafka.fullname" . }}-certs
  namespace: {{ .Release.Namespace | quote }}
{{- end }}
