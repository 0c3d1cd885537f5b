{{ include "kafka-k8s.kafka.values" . -}}
{{- /* Users in the release's namespace */}}
{{- if include "kafka-k8s.kafka.localSecrets" (list . "secret") | mustFromJson }}
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" . }}-topics
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.kafka.topics.labels" . | nindent 4 }}
roleRef:
  kind: Role
  name: {{ include "kafka-k8s.kafka.fullname" . }}-topics
  apiGroup: rbac.authorization.k8s.io
subjects:
- kind: ServiceAccount
  name: {{ include "kafka-k8s.kafka.fullname" . }}-topics
  namespace: {{ .Release.Namespace | quote }}
{{- end }}
